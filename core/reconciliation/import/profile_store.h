// Profiles that stand in the database: those that people wrote there, to be used, and the shipped ones, to be seen.
#pragma once

#include "core/db/connection.h"
#include "core/reconciliation/readers/common/profile.h"

#include <string>
#include <vector>

namespace tekil::reconciliation {

// The latest version that a person wrote under this name, else a shipped one or a file (profileNamed). InvalidArgument,
// with the line, where it cannot be used.
Result<Profile> findProfile(db::Connection& connection, const std::string& name);

// All that people wrote and that can be used, each in its latest version.
Result<std::vector<Profile>> writtenProfiles(db::Connection& connection);

// Reads what people wrote lately, and says of each whether it can be used. How many there were.
Result<int> judgeProfiles(db::Connection& connection);

// Shows people the profiles that this program has.
Result<void> tellShippedProfiles(db::Connection& connection);

} // namespace tekil::reconciliation

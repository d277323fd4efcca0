// PostgreSQL's roles belong to the server, so each installation on it has its own set, with a common prefix.
// The files in sql/ are written with the default prefix.
#pragma once

#include "core/db/connection.h"

namespace tekil::db {

inline constexpr std::string_view kDefaultRolePrefix = "tekil_";

// "tekil_", or a name such as "tekil_staging_" that needs no quoting and leaves room for every role.
bool isRolePrefix(std::string_view prefix);

// The prefix of the connected database's roles.
Result<std::string> readRolePrefix(Connection& connection);
Result<std::string> readRolePrefix(Transaction& transaction);

// The SQL text with this prefix in each role's name, and in each literal that ends in tekil_.
std::string withRolePrefix(std::string_view sql, std::string_view prefix);

} // namespace tekil::db

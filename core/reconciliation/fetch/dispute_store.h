// Fetched disputes, which are stored and applied like a provider's events.
#pragma once

#include "core/db/connection.h"

namespace tekil::fetch {

// Stores each state of a dispute once. One of an unknown charge is left out, because its settlement line reports it.
Result<void> storeDispute(db::Connection& connection, std::int64_t providerId, const std::string& dispute);

Result<std::vector<std::string>> openDisputes(db::Connection& connection, std::int64_t providerId);

} // namespace tekil::fetch

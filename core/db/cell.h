// The name by which a load balancer routes merchants to this database.
#pragma once

#include "core/db/connection.h"

namespace tekil::db {

// Empty if the database has none.
Result<std::string> readCell(Connection& connection);
Result<void> setCell(Connection& owner, std::string_view name);

} // namespace tekil::db

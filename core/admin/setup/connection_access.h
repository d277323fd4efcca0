// Keeps the logins of a server's other databases out of this one. A workspace has its server to itself.
#pragma once

#include "core/db/connection.h"

namespace tekil::setup {

// Safe to repeat. Logs shared roles, and the logins that have an operator's group without being an operator.
Result<void> restrictConnections(db::Connection& owner, bool isNewDatabase);

} // namespace tekil::setup

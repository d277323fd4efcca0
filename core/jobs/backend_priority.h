// Lets long database work yield the CPU to payments, where both share a machine.
#pragma once

#include "core/db/connection.h"

namespace tekil::jobs {

// Lowers the CPU priority of the connection's backend for as long as it lives, if it runs on this machine and this
// account may. A pooler's backend is left alone, because others use it later. Only a failed statement is an error.
Result<void> lowerBackendPriority(db::Connection& connection);

} // namespace tekil::jobs

// Lets long database work yield the CPU to payments, where both share a machine.
#pragma once

#include "core/db/connection.h"

#include <sys/types.h>

#include <chrono>
#include <optional>

namespace tekil::jobs {

// The connection's backend, if it runs on this machine. A pooler's backend does not count, because others use it too.
Result<std::optional<pid_t>> localBackend(db::Connection& connection);

// Lowers the CPU priority of the connection's local backend for as long as it lives, if this account may. Only a failed
// statement is an error.
Result<void> lowerBackendPriority(db::Connection& connection);

// How long a thread has been ready to run without getting a CPU, since it began. Zero if the kernel does not report it.
std::chrono::nanoseconds timeQueuedForCpu(pid_t thread);

} // namespace tekil::jobs

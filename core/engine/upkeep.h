// What an engine does beside payments: folds counters and credits, seals the
// audit log; and checks the books, which may take longer than those can wait.
// Any number of engines may: the database lets one at a time check, and none waits for another.
#pragma once

#include "core/engine/health.h"
#include "core/jobs/database_task.h"

namespace tekil::engine {

std::unique_ptr<jobs::PeriodicTask> makeUpkeep(jobs::ConnectionPool& pool, std::chrono::milliseconds period,
                                               audit::Sealer sealer, Health& health);
std::unique_ptr<jobs::PeriodicTask> makeLedgerCheck(const std::string& dsn, int niceness, Uuid instance);

} // namespace tekil::engine

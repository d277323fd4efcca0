// What an engine does beside payments, on threads of its own: folds counters and credits, seals the
// audit log; and checks the books, which may take longer than those can wait.
// Any number of engines may: the database lets one at a time check, and none waits for another.
#pragma once

#include "core/engine/health.h"
#include "core/jobs/database_task.h"

namespace tekil::engine {

class Upkeep : public jobs::DatabaseTask {
public:
    Upkeep(jobs::ConnectionPool& pool, int niceness, audit::Sealer sealer, Health& health);
    ~Upkeep() override { stop(); }

private:
    Result<jobs::NextRun> foldAndSeal(db::Connection& connection);

    audit::Sealer m_sealer;
    Health& m_health;
    unsigned m_runs = 0;
};

class LedgerCheck : public jobs::DatabaseTask {
public:
    LedgerCheck(const std::string& dsn, int niceness, Uuid instance);
    ~LedgerCheck() override { stop(); }

private:
    Result<jobs::NextRun> check(db::Connection& connection);

    const Uuid m_instance;
    std::int64_t m_problems = 0; // found by the last check
};

} // namespace tekil::engine

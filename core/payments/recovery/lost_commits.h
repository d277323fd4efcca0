// After a failover that has lost commits: writes what this engine remembers again, has the provider asked for it, and
// only then lets the engine go on. Where the engine does not remember all of it, it waits for people.
#pragma once

#include "core/payments/pipeline/pipeline.h"
#include "core/payments/recovery/restore_watch.h"

namespace tekil::recovery {

class LostCommits {
public:
    LostCommits(operations::Pipeline& pipeline, RestoreWatch& restores)
        : m_flow(pipeline), m_context(pipeline.context()), m_restores(restores)
    {
    }

    // Halts the pipeline if a new server lacks a remembered operation. Heartbeats miss a loss of less than a second.
    // Returns whether any commit was lost. From any thread.
    Result<bool> findMissing(db::Connection& connection, std::chrono::nanoseconds intactAt);

    // A chore of each second while the pipeline is halted. Each part of it may be done again.
    Result<void> step(db::Connection& connection);

private:
    Result<void> raiseAlarm(db::Connection& connection);
    Result<void> rewrite(db::Connection& connection, bool dependents);

    // An operation on an existing payment is written again only once that payment has had its inquiry.
    enum class Phase : std::uint8_t { Report, Payments, Dependents, Resume };

    operations::Flow& m_flow;
    operations::Context& m_context;
    RestoreWatch& m_restores;
    Phase m_phase = Phase::Report;
    std::vector<Uuid> m_toAsk;
};

} // namespace tekil::recovery

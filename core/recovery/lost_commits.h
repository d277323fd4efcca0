// After a failover that has lost commits: writes what this engine remembers again, has the provider asked for it, and
// only then lets the engine go on. Where the engine does not remember all of it, it waits for people.
#pragma once

#include "core/payments/pipeline.h"
#include "core/recovery/restore_watch.h"

namespace tekil::recovery {

class LostCommits {
public:
    // The refund worker's part.
    struct Refunds {
        std::function<std::vector<Uuid>()> remembered;
        std::function<Result<void>(db::Connection&)> restore;
    };

    LostCommits(payments::Pipeline& pipeline, RestoreWatch& restores, Refunds refunds, Uuid instance)
        : m_pipeline(pipeline), m_restores(restores), m_refunds(std::move(refunds)), m_instance(instance)
    {
    }

    // Halts the pipeline if a new server lacks a remembered operation. Heartbeats miss a loss of less than a second.
    // From any thread.
    Result<void> findMissing(db::Connection& connection, std::chrono::nanoseconds intactAt);

    // A chore of each second while the pipeline is halted. Each part of it may be done again.
    Result<void> step(db::Connection& connection);

private:
    Result<void> raiseAlarm(db::Connection& connection);

    payments::Pipeline& m_pipeline;
    RestoreWatch& m_restores;
    const Refunds m_refunds;
    const Uuid m_instance;
    bool m_isTold = false;
    bool m_isRestored = false;
    bool m_refundsRestored = false;
    std::vector<Uuid> m_toAsk;
};

} // namespace tekil::recovery

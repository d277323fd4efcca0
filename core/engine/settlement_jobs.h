// Does what people asked for with the settlement files that they brought (role reconcile), on threads and connections
// of its own. Several engines share the work.
#pragma once

#include "core/jobs/periodic_task.h"
#include "core/reconciliation/upload_jobs.h"

namespace tekil::engine {

// hold() rolls back a running job and leaves it to another engine.
class SettlementJobs : public jobs::PeriodicTask {
public:
    SettlementJobs(reconciliation::UploadJobs::Options options, int niceness, std::function<bool()> mayWork);
    ~SettlementJobs() override { stop(); }

private:
    Result<void> look();

    reconciliation::UploadJobs m_jobs;
    std::chrono::steady_clock::time_point m_letGoAt;
};

} // namespace tekil::engine

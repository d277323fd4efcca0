// A periodic task whose work runs on a shared lane, in order with the lane's other chores and after its check for a
// restored server. At most one run is queued at a time.
#pragma once

#include "core/jobs/chore_lane.h"
#include "core/jobs/database_task.h"

namespace tekil::jobs {

// Stop the lane before destroying the task. step() only queues a run.
class ChoreTask : public PeriodicTask {
public:
    ChoreTask(std::string name, std::chrono::milliseconds period, ChoreLane& lane, DatabaseWork work);
    ~ChoreTask() override { stop(); }

    // Queues the first run before it returns, so tasks on one lane first run in the order of their start.
    void start() override;

private:
    Result<void> enqueue();

    ChoreLane& m_lane;
    const DatabaseWork m_chore;
    std::atomic<bool> m_queued = false;
    std::string m_lastChoreFailure; // separate from the timer's, which every successful enqueue clears
};

} // namespace tekil::jobs

#include "core/jobs/chore_task.h"
#include <utility>

namespace tekil::jobs {

ChoreTask::ChoreTask(std::string name, std::chrono::milliseconds period, ChoreLane& lane, DatabaseWork work)
    : PeriodicTask({.name = std::move(name), .period = period, .scheduler = timers()}, [this] { return enqueue(); }),
      m_lane(lane), m_chore(std::move(work))
{
}

void ChoreTask::start()
{
    PeriodicTask::start();
    stepAndLog();
}

Result<void> ChoreTask::enqueue()
{
    if (m_queued.exchange(true))
        return {};
    // The lane may repeat a chore; only its first attempt frees the place in the queue.
    const auto dequeue = [this, once = std::make_shared<bool>(true)] {
        if (std::exchange(*once, false))
            m_queued = false;
    };
    const auto run = [this, dequeue](db::Connection& connection) {
        dequeue();
        Result<void> done = isHeld() ? Result<void>() : reschedule(m_chore(connection));
        if (done)
            logOutcome(done, m_lastChoreFailure);
        return done;
    };
    const auto failed = [this, dequeue](const Error& error) {
        dequeue();
        logOutcome(error, m_lastChoreFailure);
    };
    if (m_lane.push({run, failed}))
        return {};
    dequeue();
    return Error{ErrorCode::Overloaded, "its worker's queue is full"};
}

} // namespace tekil::jobs

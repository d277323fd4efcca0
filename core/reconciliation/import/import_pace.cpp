#include "core/reconciliation/import/import_pace.h"

#include "core/jobs/backend_priority.h"

#include <unistd.h>

#include <algorithm>
#include <thread>

namespace tekil::reconciliation {

std::chrono::nanoseconds pauseAfterStep(std::chrono::nanoseconds elapsed, std::chrono::nanoseconds queued)
{
    constexpr int kPausePerWork = 4;
    constexpr std::chrono::milliseconds kLongestPause{500};
    queued = std::clamp(queued, {}, elapsed); // the two processes can wait at the same time
    return std::clamp<std::chrono::nanoseconds>(kPausePerWork * (elapsed - queued) - queued, {}, kLongestPause);
}

void ImportPace::rest(std::int64_t latestXid)
{
    constexpr std::int64_t kBusyTransactions = 5; // more than the import and an idle engine begin in one step
    if (m_xid != 0 && latestXid - m_xid > kBusyTransactions)
        std::this_thread::sleep_for(pauseAfterStep(worked(), queued() - m_queued));
    m_xid = latestXid;
    m_queued = queued();
    m_began = Clock::now();
}

std::chrono::nanoseconds ImportPace::queued() const
{
    return jobs::timeQueuedForCpu(gettid())
           + (m_backend ? jobs::timeQueuedForCpu(*m_backend) : std::chrono::nanoseconds{0});
}

} // namespace tekil::reconciliation

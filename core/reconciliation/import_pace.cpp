#include "core/reconciliation/import_pace.h"

#include <algorithm>
#include <thread>

namespace tekil::reconciliation {

void ImportPace::rest(std::int64_t latestXid)
{
    constexpr std::int64_t kBusyTransactions = 5; // more than the import and an idle engine begin in one step
    constexpr std::chrono::milliseconds kLongestPause{500};
    if (m_xid != 0 && latestXid - m_xid > kBusyTransactions)
        std::this_thread::sleep_for(std::min<Clock::duration>(2 * worked(), kLongestPause));
    m_xid = latestXid;
    m_began = Clock::now();
}

} // namespace tekil::reconciliation

#include "core/reconciliation/import_pace.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <string>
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

void lowerBackendPriority(std::int64_t pid)
{
    constexpr int kNicer = 10;
    const std::string process = "/proc/" + std::to_string(pid);
    std::ifstream name(process + "/comm");
    if (std::string comm; !std::getline(name, comm) || comm != "postgres")
        return;
    setpriority(PRIO_PROCESS, static_cast<id_t>(pid), kNicer);
    // Each backend is a session of its own. With autogroups (sched(7)), only the group's value counts between sessions.
    if (getsid(static_cast<pid_t>(pid)) == pid)
        std::ofstream(process + "/autogroup") << kNicer;
}

} // namespace tekil::reconciliation

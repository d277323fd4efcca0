#include "core/jobs/backend_priority.h"

#include "sql_queries.h"

#include <sys/resource.h>
#include <unistd.h>

#include <fstream>
#include <string>

namespace tekil::jobs {

Result<void> lowerBackendPriority(db::Connection& connection)
{
    constexpr int kNicer = 10;
    const auto local = connection.run(sql::db::localBackend, {}, db::Mode::Reads);
    if (!local)
        return local.error();
    const int pid = connection.announcedPid();
    if (local->count() == 0 || local->int64(0, 0) != pid)
        return {};
    const std::string process = "/proc/" + std::to_string(pid);
    std::ifstream name(process + "/comm");
    if (std::string comm; !std::getline(name, comm) || comm != "postgres")
        return {};
    setpriority(PRIO_PROCESS, static_cast<id_t>(pid), kNicer);
    // Each backend is a session of its own. With autogroups (sched(7)), only the group's value counts between sessions.
    if (getsid(pid) == pid)
        std::ofstream(process + "/autogroup") << kNicer;
    return {};
}

} // namespace tekil::jobs

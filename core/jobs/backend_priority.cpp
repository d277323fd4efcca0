#include "core/jobs/backend_priority.h"

#include "sql_queries.h"

#include <sys/resource.h>
#include <unistd.h>

#include <cstdint>
#include <fstream>
#include <string>

namespace tekil::jobs {

Result<std::optional<pid_t>> localBackend(db::Connection& connection)
{
    const auto local = connection.run(sql::db::localBackend, {}, db::Mode::Reads);
    if (!local)
        return local.error();
    const pid_t pid = connection.announcedPid();
    if (local->count() == 0 || local->int64(0, 0) != pid)
        return std::optional<pid_t>();
    std::ifstream name("/proc/" + std::to_string(pid) + "/comm");
    std::string comm;
    return std::getline(name, comm) && comm == "postgres" ? std::optional(pid) : std::nullopt;
}

Result<void> lowerBackendPriority(db::Connection& connection)
{
    constexpr int kNicer = 10;
    const auto backend = localBackend(connection);
    if (!backend)
        return backend.error();
    if (!*backend)
        return {};
    const pid_t pid = **backend;
    setpriority(PRIO_PROCESS, static_cast<id_t>(pid), kNicer);
    // Each backend is a session of its own. With autogroups (sched(7)), only the group's value counts between sessions.
    if (getsid(pid) == pid)
        std::ofstream("/proc/" + std::to_string(pid) + "/autogroup") << kNicer;
    return {};
}

std::chrono::nanoseconds timeQueuedForCpu(pid_t thread)
{
    std::ifstream statistics("/proc/" + std::to_string(thread) + "/schedstat");
    std::int64_t runningNs = 0, queuedNs = 0;
    statistics >> runningNs >> queuedNs;
    return std::chrono::nanoseconds(queuedNs);
}

} // namespace tekil::jobs

#include "core/db/connect_failures.h"

#include "core/base/clock.h"

#include <array>
#include <mutex>

namespace tekil::db {

namespace {

struct ConnectFailures {
    std::mutex mutex;
    std::array<std::chrono::nanoseconds, 3> times{}; // the oldest first
    std::string lastDetail;
};

ConnectFailures& connectFailures()
{
    static ConnectFailures failures;
    return failures;
}

} // namespace

void noteConnectFailure(std::string detail)
{
    ConnectFailures& failures = connectFailures();
    const std::lock_guard lock(failures.mutex);
    failures.times = {failures.times[1], failures.times[2], bootTime()};
    failures.lastDetail = std::move(detail);
}

std::optional<std::string> repeatedConnectFailure(std::chrono::nanoseconds after)
{
    ConnectFailures& failures = connectFailures();
    const std::lock_guard lock(failures.mutex);
    return failures.times.front() > after ? std::optional(failures.lastDetail) : std::nullopt;
}

} // namespace tekil::db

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

void logFailure(std::string_view what, const Error& error, logging::Level level)
{
    const bool isLost = (error.code == ErrorCode::DatabaseUnavailable || error.code == ErrorCode::CommitInDoubt)
                        && (error.sqlState.empty() || error.sqlState.starts_with("08")
                            || error.sqlState.starts_with("57P"));
    logging::write(isLost ? logging::Level::Debug : level, std::string(what) + ": " + error.detail);
}

} // namespace tekil::db

#include "core/engine/health.h"

#include "core/base/clock.h"
#include "core/base/log.h"
#include "core/db/connect_failures.h"
#include "core/db/timeouts.h"
#include "core/engine/connection_budget.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::engine {

namespace {

using namespace std::chrono_literals;

constexpr auto kReportEvery = 5s;
constexpr auto kConnectFailureShown = 1min;
constexpr auto kTimeoutShown = 15min;
constexpr std::uintmax_t kMiB = 1 << 20;

} // namespace

HealthProblem certificateProblem(std::chrono::seconds timeLeft)
{
    if (timeLeft > std::chrono::days(14))
        return {};
    if (timeLeft <= 0s)
        return {"expired", 1, "the TLS certificate has expired, so merchants cannot connect: renew it and send SIGHUP"};
    const bool isLastDay = timeLeft <= 24h;
    return {isLastDay ? "last_day" : "expiring", isLastDay ? 1 : 2,
            fmt::format("the TLS certificate expires within {} h: renew it and send SIGHUP",
                        std::chrono::ceil<std::chrono::hours>(timeLeft).count())};
}

// PostgreSQL's WAL alone can grow by a gigabyte between two checkpoints.
HealthProblem diskProblem(const std::filesystem::space_info& space)
{
    if (space.available >= std::clamp(space.capacity / 20, 1'024 * kMiB, 10'240 * kMiB))
        return {};
    const bool isCritical = space.available < 256 * kMiB;
    return {
        isCritical ? "critical" : "low", isCritical ? 1 : 2,
        fmt::format("the database's disk has only {} MiB free; payments stop when it is full", space.available / kMiB)};
}

Health::Health(Uuid instance, metrics::Registry& registry, std::filesystem::path disk)
    : m_instance(instance), m_registry(registry), m_disk(std::move(disk))
{
}

void Health::set(const std::string& kind, HealthProblem problem)
{
    const std::lock_guard lock(m_mutex);
    HealthProblem& known = m_problems[kind];
    if (known.cause == problem.cause)
        return;
    if (!problem.cause.empty())
        logging::write(problem.priority == 1 ? logging::Level::Critical : logging::Level::Error, problem.detail,
                       {.alarm = kind});
    known = std::move(problem);
    m_hasChanged = true;
}

void Health::noteSealer(const audit::Sealer& sealer)
{
    const audit::Sealer::Problem &key = sealer.keyProblem(), &head = sealer.headProblem();
    const bool isLost = head.cause == "lost";
    set("audit_key", {key.cause, 2, key.detail});
    set("audit_head", {head.cause, isLost ? 1 : 2, head.detail});
    m_registry.set({"tekil_audit_head_lost", "Whether the audit log lacks the head that this engine remembers."},
                   isLost);
}

void Health::checkHost()
{
    if (const auto timeout = db::lastTimeout(bootTime() - kTimeoutShown))
        set("statement_timeout",
            {timeout->statement, 3,
             fmt::format("the statement {} failed after {} ms: check the database's load, and that autovacuum keeps up",
                         timeout->statement, timeout->limitMs)});
    else
        set("statement_timeout", {});
    if (const std::chrono::seconds expiry(m_certificateExpiry.load()); expiry != 0s) {
        m_registry.set(
            {"tekil_tls_certificate_expiry_timestamp_seconds", "When the merchant API's certificate expires."},
            expiry.count());
        set("certificate", certificateProblem(expiry - std::chrono::seconds(std::time(nullptr))));
    }
    if (m_disk.empty())
        return;
    std::error_code error;
    const std::filesystem::space_info space = std::filesystem::space(m_disk, error);
    if (error)
        return set("disk_space",
                   {"unreadable", 2, "cannot read the free space of " + m_disk.string() + ": " + error.message()});
    m_registry.set({"tekil_disk_free_bytes", "Free space on the database's disk."},
                   static_cast<std::int64_t>(space.available));
    set("disk_space", diskProblem(space));
}

Result<void> Health::checkConnections(db::Connection& connection)
{
    // Failures during an outage say nothing about the time after it.
    const auto failure = db::repeatedConnectFailure(std::max(m_connectedAt, bootTime() - kConnectFailureShown));
    const auto free = readFreeConnections(connection);
    if (!free)
        return free.error();
    m_registry.set({"tekil_database_connections_free", "Database connections that this engine could still open."},
                   free->count);
    if (failure)
        set("connections", {"failing", 1, "the database is up, but new connections keep failing: " + *failure});
    else if (free->count < kSpareConnections)
        set("connections",
            {"few", 2, fmt::format("only {} database connections are free: raise {}", free->count, free->limit)});
    else
        set("connections", {});
    return {};
}

Result<void> Health::report(db::Connection& connection)
{
    const auto now = bootTime();
    if (std::exchange(m_backend, connection.announcedPid()) != connection.announcedPid())
        m_connectedAt = now;
    if (!m_hasChanged && now - m_reportedAt < kReportEvery)
        return {};
    m_reportedAt = now;
    if (auto checked = checkConnections(connection); !checked)
        return checked;
    std::vector<std::string> kinds, causes;
    std::vector<std::int32_t> priorities;
    {
        const std::lock_guard lock(m_mutex);
        m_hasChanged = false;
        for (const auto& [kind, problem] : m_problems) {
            if (problem.cause.empty())
                continue;
            kinds.push_back(kind);
            causes.push_back(problem.cause);
            priorities.push_back(problem.priority);
        }
    }
    const auto stored = connection.run(sql::engine::reportProblems,
                                       db::Params().add(m_instance).add(kinds).add(causes).add(priorities));
    return stored ? Result<void>() : stored.error();
}

} // namespace tekil::engine

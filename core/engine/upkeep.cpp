#include "core/engine/upkeep.h"

#include "core/jobs/backend_priority.h"
#include "core/ledger/accounts.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

namespace {

using namespace std::chrono_literals;

constexpr auto kLook = 2s;
constexpr int kFoldLooks = 5; // counters are folded at every fifth look
// An account that differs is summed in one step, and may have millions of entries.
constexpr auto kLongestStep = 60s;
// The overview draws a minute; what is older is in the totals.
constexpr char kDrawn[] = "2 minutes";
constexpr char kCadence[] = "10 seconds";

db::ConnectionSettings checkSettings()
{
    db::ConnectionSettings settings = jobs::batchSettings("books", kLongestStep);
    settings.extra.emplace_back("max_parallel_workers_per_gather", "0"); // the other cores are for payments
    settings.preflight = [check = settings.preflight](db::Connection& connection) {
        const auto checked = check(connection);
        return checked ? jobs::lowerBackendPriority(connection) : checked;
    };
    return settings;
}

} // namespace

Upkeep::Upkeep(jobs::ConnectionPool& pool, int niceness, audit::Sealer sealer, Health& health)
    : DatabaseTask({.name = "upkeep", .period = kLook, .niceness = niceness, .shared = &pool},
                   std::bind_front(&Upkeep::foldAndSeal, this)),
      m_sealer(std::move(sealer)), m_health(health)
{
}

// Each part runs even if an earlier one failed.
Result<jobs::NextRun> Upkeep::foldAndSeal(db::Connection& connection)
{
    Result<jobs::NextRun> outcome = jobs::NextRun();
    const auto keepFirstError = [&outcome](const auto& part) {
        if (outcome && !part)
            outcome = part.error();
    };
    if (m_runs++ % kFoldLooks == 0) {
        keepFirstError(connection.run(sql::overview::foldFlow, db::Params().add(kDrawn)));
        keepFirstError(connection.run(sql::days::noteActivity));
    }
    keepFirstError(ledger::foldCredits(connection));
    keepFirstError(m_sealer.seal(connection));
    m_health.noteSealer(m_sealer);
    return outcome;
}

LedgerCheck::LedgerCheck(const std::string& dsn, int niceness, Uuid instance)
    : DatabaseTask({.name = "books",
                    .period = kLook,
                    .dsn = dsn,
                    .niceness = niceness,
                    .settings = checkSettings(),
                    .cancelsAtShutdown = true},
                   std::bind_front(&LedgerCheck::check, this)),
      m_instance(instance)
{
}

Result<jobs::NextRun> LedgerCheck::check(db::Connection& connection)
{
    const auto began = std::chrono::steady_clock::now();
    const auto rows = connection.run(sql::ledger::checkBooks, db::Params().add(m_instance).add(kCadence));
    if (!rows && rows.error().code == ErrorCode::SerializationFailed) // back off after a timeout
        runIn(kLook + 10 * (std::chrono::steady_clock::now() - began));
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return jobs::NextRun();
    const std::int64_t problems = rows->int64(0, 0);
    if (problems > 0 && problems != m_problems)
        spdlog::critical("ledger integrity check failed: {} problems, the first: {}", problems, rows->text(0, 1));
    else if (problems == 0 && m_problems > 0)
        spdlog::info("ledger integrity check passes again");
    m_problems = problems;
    return jobs::NextRun(0s); // the check may have more steps
}

} // namespace tekil::engine

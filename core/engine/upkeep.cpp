#include "core/engine/upkeep.h"

#include "core/admin/setup/accounts.h"
#include "core/base/log.h"
#include "core/db/timeouts.h"
#include "core/jobs/backend_priority.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

namespace {

using namespace std::chrono_literals;

constexpr auto kLook = 2s; // of the ledger check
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

// Each part runs even if an earlier one failed.
Result<jobs::NextRun> foldAndSeal(const std::shared_ptr<audit::Sealer>& sealer, Health* health, unsigned& runs,
                                  db::Connection& connection)
{
    Result<jobs::NextRun> outcome = jobs::NextRun();
    const auto keepFirstError = [&outcome](const auto& part) {
        if (outcome && !part)
            outcome = part.error();
    };
    if (runs++ % kFoldLooks == 0) {
        keepFirstError(connection.run(sql::overview::foldFlow, db::Params().add(kDrawn)));
        keepFirstError(connection.run(sql::days::noteActivity));
    }
    keepFirstError(ledger::foldCredits(connection));
    keepFirstError(sealer->seal(connection));
    health->noteSealer(*sealer);
    return outcome;
}

Result<jobs::NextRun> sumClosedDays(db::Connection& connection)
{
    const auto more = connection.run(sql::days::sumClosed);
    if (!more)
        return more.error();
    return more->boolean(0, 0) ? jobs::NextRun(0s) : jobs::NextRun();
}

// While the check has no step to take, its low-priority connection sums closed days for the period report.
Result<jobs::NextRun> checkLedger(Uuid instance, std::int64_t& lastProblems, db::Connection& connection)
{
    const auto began = std::chrono::steady_clock::now();
    const auto rows = connection.run(sql::ledger::checkBooks, db::Params().add(instance).add(kCadence));
    if (!rows && (rows.error().code == ErrorCode::SerializationFailed || db::isTimeout(rows.error()))) {
        spdlog::warn("the ledger check timed out and will be retried: {}", rows.error().detail);
        return jobs::NextRun(kLook + 10 * (std::chrono::steady_clock::now() - began));
    }
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return sumClosedDays(connection);
    const std::int64_t problems = rows->int64(0, 0);
    if (problems > 0 && problems != lastProblems)
        logging::write(
            logging::Level::Critical,
            fmt::format("ledger integrity check failed: {} problems, the first: {}", problems, rows->text(0, 1)),
            {.alarm = "books"});
    else if (problems == 0 && lastProblems > 0)
        spdlog::info("ledger integrity check passes again");
    lastProblems = problems;
    return jobs::NextRun(0s); // the check may have more steps
}

} // namespace

std::unique_ptr<jobs::PeriodicTask> makeUpkeep(jobs::ConnectionPool& pool, std::chrono::milliseconds period,
                                               audit::Sealer sealer, Health& health)
{
    return std::make_unique<jobs::DatabaseTask>(
        jobs::DatabaseTask::Options{.name = "upkeep", .period = period, .shared = &pool},
        std::bind_front(foldAndSeal, std::make_shared<audit::Sealer>(std::move(sealer)), &health, 0U));
}

std::unique_ptr<jobs::PeriodicTask> makeLedgerCheck(const std::string& dsn, int niceness, Uuid instance)
{
    jobs::DatabaseTask::Options options{.name = "ledger check", .period = kLook, .dsn = dsn, .niceness = niceness};
    options.settings = checkSettings();
    options.cancelsAtShutdown = true;
    return std::make_unique<jobs::DatabaseTask>(options, std::bind_front(checkLedger, instance, std::int64_t{0}));
}

} // namespace tekil::engine

#include "core/db/online_steps.h"

#include "core/db/compatibility.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <thread>

namespace tekil::db {

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr const char* kLockTimeout = "55P03";
constexpr const char* kDeadlock = "40P01";
constexpr auto kFirstPause = 200ms, kLongestPause = 2'000ms;
constexpr auto kProgressInterval = 5s;

Result<void> replaceIndex(Connection& owner, const sql::Migration& migration)
{
    const auto state = owner.run(sql::db::indexState, Params().add(stepOf(migration).relation), Mode::Reads);
    if (!state)
        return state.error();
    if (state->count() > 0 && state->boolean(0, 0))
        return {};
    if (state->count() > 0)
        if (const auto dropped = owner.exec(state->text(0, 1)); !dropped)
            return dropped.error();
    const auto built = owner.exec(migration.text);
    return built ? Result<void>() : built.error();
}

struct BackfillProgress {
    std::int64_t rows = 0, estimate = 0;
};

// False once the backfill is finished.
Result<bool> runBatch(Connection& owner, const sql::Migration& migration, BackfillProgress& progress)
{
    auto transaction = Transaction::begin(owner);
    if (!transaction)
        return transaction.error();
    if (const auto limited = transaction->run(sql::db::shortLocks); !limited)
        return limited.error();
    const auto open = transaction->run(sql::db::backfillTake,
                                       Params().add(migration.version).add(stepOf(migration).relation));
    if (!open)
        return open.error();
    if (open->count() == 0)
        return false;
    const auto batch = transaction->run({migration.name, migration.text}, Params().add(open->optionalText(0, 0)));
    if (!batch)
        return batch.error();
    if (batch->count() != 1 || batch->columns() != 2)
        return Error{ErrorCode::StatementFailed, "a backfill must return one row: its next position and its row count"};
    const auto position = batch->optionalText(0, 0);
    if (position && position == open->optionalText(0, 0))
        return Error{ErrorCode::StatementFailed, "the backfill does not advance from " + std::string(*position)};
    const std::int64_t rows = batch->int64(0, 1);
    const auto recorded = transaction->run(sql::db::backfillAdvance,
                                           Params().add(migration.version).add(position).add(rows));
    if (!recorded)
        return recorded.error();
    if (const auto committed = transaction->commit(); !committed)
        return committed.error();
    progress = {open->int64(0, 1) + rows, open->optionalInt64(0, 2).value_or(0)};
    return position.has_value();
}

Result<void> runBackfill(Connection& owner, const sql::Migration& migration)
{
    const std::string label = "backfill " + std::to_string(migration.version) + " " + std::string(migration.name);
    BackfillProgress progress;
    for (auto reportAt = Clock::now();;) {
        const auto began = Clock::now();
        const auto hasMore = retryOnLocks(label, [&] { return runBatch(owner, migration, progress); });
        if (!hasMore)
            return Error{hasMore.error().code,
                         label + ": " + hasMore.error().detail + "; run tekild migrate again to resume it",
                         hasMore.error().sqlState};
        if (!*hasMore)
            break;
        if (began >= reportAt) {
            spdlog::info("{}: {} of about {} rows", label, progress.rows, std::max(progress.rows, progress.estimate));
            reportAt = began + kProgressInterval;
        }
        // Leaves half of the time to payments.
        std::this_thread::sleep_for(std::min<Clock::duration>(Clock::now() - began, kLongestPause));
    }
    spdlog::info("{} finished: {} rows", label, progress.rows);
    return {};
}

// A transaction that still runs the previous routines could write a row that the backfill has already passed.
Result<void> awaitTransactionsBefore(Connection& owner, std::string_view transactionId)
{
    const auto ended = retryOnLocks("the backfill", [&]() -> Result<bool> {
        const auto rows = owner.run(sql::db::transactionsEnded, Params().add(transactionId), Mode::Reads);
        if (rows && !rows->boolean(0, 0))
            return Error{ErrorCode::SerializationFailed, "an older transaction is open", kLockTimeout};
        return rows ? Result<bool>(true) : rows.error();
    });
    return ended ? Result<void>() : ended.error();
}

} // namespace

Result<bool> retryOnLocks(const std::string& label, const std::function<Result<bool>()>& attempt)
{
    auto reportAt = Clock::now() + 1s;
    for (auto pause = kFirstPause;; pause = std::min(pause * 2, kLongestPause)) {
        Result<bool> done = attempt();
        if (done || (done.error().sqlState != kLockTimeout && done.error().sqlState != kDeadlock))
            return done;
        if (Clock::now() >= reportAt) {
            spdlog::info("{} is waiting for another transaction, such as an export, a vacuum or another upgrade; "
                         "it is safe to interrupt",
                         label);
            reportAt = Clock::now() + kProgressInterval;
        }
        std::this_thread::sleep_for(pause);
    }
}

// A concurrent build blocks no payment, and it waits for every older transaction, so it has no time limit.
Result<void> buildIndex(const Connection& owner, const sql::Migration& migration)
{
    auto builder = owner.openAnother();
    if (!builder)
        return builder.error();
    if (const auto patient = builder->run(sql::db::noSessionLimits); !patient)
        return patient.error();
    spdlog::info("building the index {}", stepOf(migration).relation);
    return replaceIndex(*builder, migration);
}

Result<void> runBackfills(Connection& owner, const Schema& schema)
{
    const auto open = owner.run(sql::db::backfillsOpen);
    if (!open)
        return open.error();
    for (int i = 0; i < open->count(); ++i) {
        const auto migration = std::ranges::find(schema.migrations, open->int64(i, 0), &sql::Migration::version);
        if (migration == schema.migrations.end())
            continue; // a newer program has added it meanwhile, and runs it
        Result<void> done = awaitTransactionsBefore(owner, open->text(i, 1));
        if (done)
            done = runBackfill(owner, *migration);
        if (!done)
            return done;
    }
    return {};
}

} // namespace tekil::db

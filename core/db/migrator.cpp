#include "core/db/migrator.h"

#include "core/db/compatibility.h"
#include "core/db/online_steps.h"
#include "core/db/rebuild_locks.h"
#include "core/db/routines.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::db {

namespace {

struct Applied {
    int version;
    std::string name;
    std::string checksum;
};

Error mismatch(std::string detail)
{
    return {ErrorCode::SchemaMismatch, std::move(detail)};
}

Error named(const std::string& what, const Error& error)
{
    return {error.code, what + ": " + error.detail, error.sqlState};
}

template <class Runner>
Result<std::vector<Applied>> readApplied(Runner& runner)
{
    Result<Rows> rows = runner.run(sql::db::versionsRead);
    if (!rows)
        return rows.error();
    std::vector<Applied> out;
    for (int i = 0; i < rows->count(); ++i)
        out.push_back(
            {static_cast<int>(rows->int64(i, 0)), std::string(rows->text(i, 1)), std::string(rows->text(i, 2))});
    return out;
}

template <class Runner>
Result<std::string> readDigest(Runner& runner)
{
    Result<Rows> rows = runner.run(sql::db::digestRead);
    if (!rows)
        return rows.error();
    return rows->count() == 0 ? std::string() : std::string(rows->text(0, 0));
}

Result<bool> tablesExist(Connection& connection)
{
    Result<Rows> rows = connection.run(sql::db::tablesExist, {}, Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->boolean(0, 0);
}

bool isNewer(const std::vector<Applied>& applied, const Schema& schema)
{
    return !applied.empty() && applied.back().version > schema.version();
}

Error newerError(const std::vector<Applied>& applied, const Schema& schema)
{
    return mismatch("the database has schema version " + std::to_string(applied.back().version)
                    + " and this program knows up to " + std::to_string(schema.version())
                    + ": use the newer program, or restore a backup from before its upgrade");
}

// What was applied must be the beginning of what the program brings, text for text.
Result<void> compare(const std::vector<Applied>& applied, const Schema& schema)
{
    for (std::size_t i = 0; i < applied.size() && i < schema.migrations.size(); ++i) {
        const sql::Migration& known = schema.migrations[i];
        if (applied[i].version != known.version)
            return mismatch("migration " + std::to_string(known.version) + " " + std::string(known.name)
                            + " is missing in the database, though a later one was applied: restore a backup");
        if (applied[i].checksum != known.checksum)
            return mismatch("migration " + std::to_string(known.version) + " " + std::string(known.name)
                            + " differs from this program's version: use the program that created the database, and "
                              "write a new migration instead of changing one");
    }
    return {};
}

// Two migrators that create the same thing at the same moment: one of them fails, and finds it made.
Result<void> ensureTables(Connection& owner)
{
    constexpr int kAttempts = 5;
    Error last{ErrorCode::StatementFailed, ""};
    for (int attempt = 0; attempt < kAttempts; ++attempt) {
        Result<bool> exist = tablesExist(owner);
        if (!exist)
            return exist.error();
        bool made = true;
        if (!*exist)
            for (const sql::Statement& statement :
                 {sql::db::schemaCreate, sql::db::versionTableCreate, sql::db::digestTableCreate})
                if (Result<Rows> done = owner.run(statement); !done) {
                    last = done.error();
                    made = false;
                    break;
                }
        if (made) {
            if (Result<Rows> done = owner.run(sql::db::lockRowInsert); !done)
                return done.error();
            return {};
        }
        if (last.code == ErrorCode::PermissionDenied || last.code == ErrorCode::DatabaseUnavailable)
            return last;
    }
    return last;
}

// Rolling: engines and consoles of the database's schema keep running. Offline: they cannot serve the new one.
enum class Upgrade : std::uint8_t { Rolling, Offline };

// Begins a transaction that no other migrator works beside. The wait for that migrator is short too, because a
// waiting statement would hold up its concurrent index build.
Result<Transaction> beginAlone(Connection& owner, Upgrade upgrade)
{
    Result<Transaction> transaction = Transaction::begin(owner);
    if (!transaction)
        return transaction;
    for (const sql::Statement& statement : {sql::db::shortLocks, sql::db::lockRowTake})
        if (Result<Rows> done = transaction->run(statement); !done)
            return done.error();
    if (upgrade == Upgrade::Offline)
        if (Result<Rows> done = transaction->run(sql::db::noTimeLimits); !done)
            return done.error();
    return transaction;
}

Result<void> runAll(Transaction& transaction, std::initializer_list<sql::Statement> statements)
{
    for (const sql::Statement& statement : statements)
        if (Result<Rows> done = transaction.run(statement); !done)
            return done.error();
    return {};
}

Result<void> record(Transaction& transaction, const sql::Migration& migration)
{
    const MigrationStep step = stepOf(migration);
    Result<Rows> done = transaction.run(sql::db::versionInsert,
                                        Params().add(migration.version).add(migration.name).add(migration.checksum));
    if (done && step.kind == MigrationStep::Kind::Backfill)
        done = transaction.run(sql::db::backfillAdd, Params().add(migration.version));
    if (done && step.kind == MigrationStep::Kind::Contract)
        done = transaction.run(sql::db::oldestProgramSet, Params().add(migration.version).add(step.oldestProgram));
    return done ? transaction.commit() : done.error();
}

Result<void> execute(const Connection& owner, Transaction& transaction, const sql::Migration& migration,
                     const Schema& schema, Upgrade upgrade)
{
    switch (stepOf(migration).kind) {
    case MigrationStep::Kind::Backfill: return {};
    case MigrationStep::Kind::Index: {
        // The build waits for every older snapshot, this transaction's too.
        const Result<Rows> released = transaction.exec(sql::db::releaseSnapshot.text);
        return released ? buildIndex(owner, migration) : released.error();
    }
    case MigrationStep::Kind::Contract:
        if (upgrade == Upgrade::Rolling)
            return contractAndRebuild(transaction, migration, schema);
        break;
    case MigrationStep::Kind::Expand: return runExpansion(transaction, migration);
    }
    return runMigration(transaction, migration);
}

// Applies one migration, unless another migrator did meanwhile. Offline, the console's views go first, for they hold
// the tables they read as they are.
Result<bool> applyOne(Connection& owner, const sql::Migration& migration, const Schema& schema, Upgrade upgrade,
                      RebuildLocks& locks)
{
    Result<Transaction> transaction = beginAlone(owner, upgrade);
    if (!transaction)
        return transaction.error();
    Result<std::vector<Applied>> applied = readApplied(*transaction);
    if (!applied)
        return applied.error();
    if (isNewer(*applied, schema))
        return newerError(*applied, schema);
    if (Result<void> same = compare(*applied, schema); !same)
        return same.error();
    if (!applied->empty() && applied->back().version >= migration.version)
        return false;
    Result<void> done;
    if (upgrade == Upgrade::Offline)
        done = runAll(*transaction, {sql::db::consoleDrop, sql::db::digestDelete});
    else if (stepOf(migration).kind == MigrationStep::Kind::Contract)
        done = locks.take(*transaction, schema);
    if (done)
        done = execute(owner, *transaction, migration, schema, upgrade);
    if (done)
        done = record(*transaction, migration);
    return done ? Result<bool>(true) : done.error();
}

// After an expanding migration, the routines are built even if their text is the same: views take up new columns.
Result<bool> rebuildRoutines(Connection& owner, const Schema& schema, Upgrade upgrade, bool hasMigrated,
                             RebuildLocks& locks)
{
    Result<Transaction> transaction = beginAlone(owner, upgrade);
    if (!transaction)
        return transaction.error();
    Result<std::vector<Applied>> applied = readApplied(*transaction);
    if (!applied)
        return applied.error();
    if (isNewer(*applied, schema))
        return newerError(*applied, schema);
    Result<std::string> digest = readDigest(*transaction);
    if (!digest)
        return digest.error();
    if (*digest == schema.routinesDigest && (upgrade == Upgrade::Offline || !hasMigrated))
        return false;
    Rebuild rebuild = Rebuild::All;
    if (upgrade == Upgrade::Rolling) {
        const auto engines = runningEngines(owner);
        if (!engines)
            return engines.error();
        rebuild = engines->empty() ? Rebuild::Changed : Rebuild::ChangedBesideEngines;
        if (const auto locked = locks.take(*transaction, schema); !locked)
            return locked.error();
    }
    if (Result<void> done = buildRoutines(*transaction, schema, rebuild); !done)
        return done.error();
    if (Result<void> done = transaction->commit(); !done)
        return named("views and functions", done.error());
    return true;
}

Result<void> buildAndBackfill(Connection& owner, const Schema& schema, Upgrade upgrade, MigrationReport& report)
{
    RebuildLocks locks;
    const Result<bool> rebuilt = retryOnLocks("the rebuild of views and functions", [&] {
        return rebuildRoutines(owner, schema, upgrade, !report.applied.empty(), locks);
    });
    if (!rebuilt)
        return rebuilt.error();
    report.routinesRebuilt = report.routinesRebuilt || *rebuilt;
    return oldestProgram(schema) ? runBackfills(owner, schema) : Result<void>();
}

// A rolling upgrade expands, builds the routines, backfills and then contracts.
Result<void> applyAll(Connection& owner, const Schema& schema, Upgrade upgrade, MigrationReport& report)
{
    bool hasBackfills = false, isBuilt = false;
    for (const sql::Migration& migration : schema.migrations) {
        const MigrationStep::Kind kind = stepOf(migration).kind;
        hasBackfills = hasBackfills || kind == MigrationStep::Kind::Backfill;
        if (migration.version <= report.from)
            continue;
        Result<void> ready;
        if (kind == MigrationStep::Kind::Contract && upgrade == Upgrade::Offline && hasBackfills)
            ready = runBackfills(owner, schema);
        if (kind == MigrationStep::Kind::Contract && upgrade == Upgrade::Rolling && !std::exchange(isBuilt, true))
            ready = buildAndBackfill(owner, schema, upgrade, report);
        if (!ready)
            return ready;
        const std::string label = "migration " + std::to_string(migration.version) + " " + std::string(migration.name);
        RebuildLocks locks;
        const Result<bool> done = retryOnLocks(label,
                                               [&] { return applyOne(owner, migration, schema, upgrade, locks); });
        if (!done)
            return named(label, done.error());
        if (*done) {
            spdlog::log(report.from == 0 ? spdlog::level::debug : spdlog::level::info, "{} applied", label);
            report.applied.emplace_back(migration.name);
        }
    }
    return isBuilt ? Result<void>() : buildAndBackfill(owner, schema, upgrade, report);
}

// Contracts end a release, so an upgrade that expands after one skips a release.
bool expandsAfterContract(const Schema& schema, int from)
{
    bool hasContracted = false;
    for (const sql::Migration& migration : schema.migrations) {
        const bool contracts = stepOf(migration).kind == MigrationStep::Kind::Contract;
        if (hasContracted && !contracts)
            return true;
        hasContracted = contracts && migration.version > from;
    }
    return false;
}

// Refuses before any change if a running engine could not serve the result.
Result<Upgrade> chooseUpgrade(Connection& owner, const Schema& schema, int from)
{
    const std::optional<int> oldest = oldestProgram(schema);
    if (!oldest || from == 0)
        return Upgrade::Offline;
    const bool skipsRelease = expandsAfterContract(schema, from);
    if (from < schema.version())
        if (Result<void> replaced = checkNoEngineBefore(owner, skipsRelease ? schema.version() : *oldest); !replaced)
            return replaced.error();
    const Result<std::string> digest = readDigest(owner);
    if (!digest)
        return digest.error();
    return from >= *oldest && !skipsRelease && !digest->empty() ? Upgrade::Rolling : Upgrade::Offline;
}

} // namespace

Result<MigrationReport> migrate(Connection& owner, const Schema& schema)
{
    if (Result<void> tables = ensureTables(owner); !tables)
        return named("schema tekil", tables.error());
    Result<std::vector<Applied>> applied = readApplied(owner);
    if (!applied)
        return applied.error();
    if (isNewer(*applied, schema))
        return newerError(*applied, schema);
    if (Result<void> same = compare(*applied, schema); !same)
        return same.error();

    MigrationReport report;
    report.from = applied->empty() ? 0 : applied->back().version;
    const Result<Upgrade> upgrade = chooseUpgrade(owner, schema, report.from);
    if (!upgrade)
        return upgrade.error();
    if (Result<void> done = applyAll(owner, schema, *upgrade, report); !done)
        return done.error();
    report.to = schema.version();
    if (report.from == 0 && !report.applied.empty())
        spdlog::info("created the database's schema, version {}", report.to);
    return report;
}

Result<SchemaState> checkSchema(Connection& connection, const Schema& schema)
{
    Result<bool> exist = tablesExist(connection);
    if (!exist)
        return exist.error();
    if (!*exist)
        return SchemaState::Empty;
    Result<std::vector<Applied>> applied = readApplied(connection);
    if (!applied)
        return applied.error();
    Result<std::string> digest = readDigest(connection);
    if (!digest)
        return digest.error();
    if (applied->empty() && digest->empty())
        return SchemaState::Empty;
    if (isNewer(*applied, schema))
        return SchemaState::Newer;
    if (Result<void> same = compare(*applied, schema); !same)
        return same.error();
    if (applied->size() < schema.migrations.size() || *digest != schema.routinesDigest)
        return SchemaState::Older;
    return SchemaState::Current;
}

} // namespace tekil::db

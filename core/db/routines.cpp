#include "core/db/routines.h"

#include "core/base/digest.h"
#include "core/db/compatibility.h"
#include "core/db/role_names.h"
#include "sql_queries.h"

#include <map>
#include <set>

namespace tekil::db {

namespace {

using Checksums = std::map<std::string, std::string, std::less<>>;

Result<Checksums> readChecksums(Transaction& transaction)
{
    const auto rows = transaction.run(sql::db::routineSources);
    if (!rows)
        return rows.error();
    Checksums checksums;
    for (int i = 0; i < rows->count(); ++i)
        checksums.emplace(rows->text(i, 0), rows->text(i, 1));
    return checksums;
}

// Each function and each column of a view, with the name of its object.
using Interface = std::map<std::string, std::string>;

Result<Interface> readInterface(Transaction& transaction)
{
    const auto rows = transaction.run(sql::db::interface);
    if (!rows)
        return rows.error();
    Interface items;
    for (int i = 0; i < rows->count(); ++i)
        items.emplace(rows->text(i, 0), rows->text(i, 1));
    return items;
}

Result<void> checkInterfaceKept(Transaction& transaction, const Interface& before)
{
    const auto after = readInterface(transaction);
    if (!after)
        return after.error();
    for (const auto& [item, object] : before)
        if (!after->contains(item))
            return Error{ErrorCode::Refused, "the upgrade would remove or change " + item
                                                 + ", which running programs may use: stop every engine, and run "
                                                   "tekild migrate again"};
    return {};
}

// Schema console is always built anew, which also drops the views that use it. A view or a parsed function body with *
// must take up its table's new columns.
bool runsAlways(const sql::Routine& routine)
{
    const auto has = [&routine](std::string_view text) { return routine.text.find(text) != std::string_view::npos; };
    return routine.name.starts_with("console.") || routine.name == "base/privileges"
           || ((has(" view tekil.") || has("atomic\n")) && (has("* from") || has(".*") || has(" console.")));
}

Result<void> runRoutines(Transaction& transaction, const Schema& schema, const Checksums& built)
{
    for (const sql::Statement& statement : {sql::db::consoleDrop, sql::db::consoleCreate, sql::db::digestDelete})
        if (const auto done = transaction.run(statement); !done)
            return Error{done.error().code, "schema console: " + done.error().detail, done.error().sqlState};
    const auto prefix = readRolePrefix(transaction);
    if (!prefix)
        return prefix.error();
    std::vector<std::string> names, checksums;
    for (const sql::Routine& routine : schema.routines) {
        names.emplace_back(routine.name);
        checksums.push_back(hex(sha256(routine.text)));
        const auto known = built.find(routine.name);
        if (known != built.end() && known->second == checksums.back() && !runsAlways(routine))
            continue;
        if (const auto done = transaction.exec(withRolePrefix(routine.text, *prefix)); !done)
            return Error{done.error().code, "routine " + names.back() + ": " + done.error().detail,
                         done.error().sqlState};
    }
    auto recorded = transaction.run(sql::db::digestInsert, Params().add(schema.routinesDigest));
    if (recorded && oldestProgram(schema))
        recorded = transaction.run(sql::db::routineSourcesSet, Params().add(names).add(checksums));
    return recorded ? Result<void>() : recorded.error();
}

} // namespace

Result<void> buildRoutines(Transaction& transaction, const Schema& schema, Rebuild rebuild)
{
    const auto built = rebuild == Rebuild::All ? Checksums() : readChecksums(transaction);
    if (!built)
        return built.error();
    if (rebuild != Rebuild::ChangedBesideEngines)
        return runRoutines(transaction, schema, *built);
    const auto before = readInterface(transaction);
    if (!before)
        return before.error();
    const auto done = runRoutines(transaction, schema, *built);
    return done ? checkInterfaceKept(transaction, *before) : done;
}

Result<void> runMigration(Transaction& transaction, const sql::Migration& migration)
{
    const auto prefix = readRolePrefix(transaction);
    const auto done = prefix ? transaction.exec(withRolePrefix(migration.text, *prefix)) : prefix.error();
    return done ? Result<void>() : done.error();
}

Result<void> runExpansion(Transaction& transaction, const sql::Migration& migration)
{
    constexpr int kRemoveBody = 0, kRestoreBody = 1;
    const auto functions = transaction.run(sql::db::rowTypeFunctions, Params().add(migration.text));
    if (!functions)
        return functions.error();
    const auto runColumn = [&](int column) -> Result<void> {
        for (int row = 0; row < functions->count(); ++row)
            if (const auto done = transaction.exec(functions->text(row, column)); !done)
                return done.error();
        return {};
    };
    Result<void> done = runColumn(kRemoveBody);
    if (done)
        done = runMigration(transaction, migration);
    return done ? runColumn(kRestoreBody) : done;
}

Result<void> contractAndRebuild(Transaction& transaction, const sql::Migration& migration, const Schema& schema)
{
    const auto before = readInterface(transaction);
    if (!before)
        return before.error();
    if (const auto done = runMigration(transaction, migration); !done)
        return done.error();
    const auto after = readInterface(transaction);
    auto built = after ? readChecksums(transaction) : after.error();
    if (!built)
        return built.error();
    std::set<std::string> dropped;
    for (const auto& [item, object] : *before)
        if (!after->contains(item))
            dropped.insert(object);
    for (const sql::Routine& routine : schema.routines)
        for (const std::string& object : dropped)
            if (routine.text.find(object) != std::string_view::npos)
                built->erase(std::string(routine.name));
    return runRoutines(transaction, schema, *built);
}

} // namespace tekil::db

#include "core/db/compatibility.h"

#include "core/db/role_names.h"
#include "sql_queries.h"

#include <algorithm>
#include <charconv>

namespace tekil::db {

MigrationStep stepOf(const sql::Migration& migration)
{
    std::string_view line = migration.text.substr(0, migration.text.find('\n'));
    const auto take = [&line](std::string_view prefix) {
        const bool found = line.starts_with(prefix);
        line.remove_prefix(found ? prefix.size() : 0);
        return found;
    };
    MigrationStep step;
    if (take("-- rolling: index "))
        step = {.kind = MigrationStep::Kind::Index, .relation = line};
    else if (take("-- rolling: backfill "))
        step = {.kind = MigrationStep::Kind::Backfill, .relation = line};
    else if (take("-- rolling: contract ")) {
        step.kind = MigrationStep::Kind::Contract;
        TEKIL_CHECK(std::from_chars(line.data(), line.data() + line.size(), step.oldestProgram).ec == std::errc());
    }
    return step;
}

std::optional<int> oldestProgram(const Schema& schema)
{
    int oldest = 0;
    for (const sql::Migration& migration : schema.migrations)
        oldest = std::max(oldest, stepOf(migration).oldestProgram);
    return oldest == 0 ? std::nullopt : std::optional(oldest);
}

Result<void> checkNotOutdated(Connection& connection, const Schema& schema)
{
    const auto rows = connection.run(sql::db::servedSchemas, {}, Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->int64(0, 1) <= schema.version())
        return {};
    return Error{ErrorCode::SchemaMismatch,
                 "the database is newer than this program: it has schema " + std::to_string(rows->int64(0, 0))
                     + ", which needs a program built for schema " + std::to_string(rows->int64(0, 1))
                     + " or later, and this one is built for " + std::to_string(schema.version())
                     + "; start the newer program"};
}

Result<std::vector<RunningEngine>> runningEngines(Connection& owner)
{
    const auto prefix = readRolePrefix(owner);
    const auto rows = prefix ? owner.run(sql::db::runningEngines, Params().add(*prefix), Mode::Reads) : prefix.error();
    std::vector<RunningEngine> engines;
    if (!rows && rows.error().sqlState == "42P01") // the first schemas have no such table
        return engines;
    if (!rows)
        return rows.error();
    for (int i = 0; i < rows->count(); ++i)
        engines.push_back(
            {std::string(rows->text(i, 0)), std::string(rows->text(i, 1)), static_cast<int>(rows->int64(i, 2))});
    return engines;
}

Result<void> checkNoEngineBefore(Connection& owner, int oldest)
{
    const auto engines = runningEngines(owner);
    if (!engines)
        return engines.error();
    if (engines->empty() || engines->front().schema >= oldest)
        return {};
    const RunningEngine& old = engines->front();
    return Error{ErrorCode::Refused,
                 "this upgrade needs engines built for schema " + std::to_string(oldest) + " or later, but " + old.name
                     + " runs Tekil " + old.version
                     + (old.schema == 0 ? " with an older schema" : " with schema " + std::to_string(old.schema))
                     + ": stop or replace it first; an engine that crashed counts for 30 s"};
}

} // namespace tekil::db

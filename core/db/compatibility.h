// Which programs may run on which schema. docs/upgrades.md has the rules.
#pragma once

#include "core/db/migrator.h"

namespace tekil::db {

// What a migration declares in its first line, such as "-- rolling: index tekil.payment_note".
struct MigrationStep {
    enum class Kind : std::uint8_t { Expand, Index, Backfill, Contract };
    Kind kind = Kind::Expand;
    std::string_view relation = {}; // Index: the index. Backfill: the table
    int oldestProgram = 0; // Contract: programs built for an older schema cannot run after it
};
MigrationStep stepOf(const sql::Migration& migration);

// The oldest schema whose programs can run on this one. Nothing for a schema from before rolling upgrades.
std::optional<int> oldestProgram(const Schema& schema);

// SchemaMismatch, with the versions, if a contract migration has excluded programs built for `schema`.
Result<void> checkNotOutdated(Connection& connection, const Schema& schema);

struct RunningEngine {
    std::string name; // "host:pid"
    std::string version;
    int schema = 0; // 0 if it is from before rolling upgrades
};
// Oldest schema first.
Result<std::vector<RunningEngine>> runningEngines(Connection& owner);

// Refused, naming the engine, while one that was built for a schema before `oldest` is running.
Result<void> checkNoEngineBefore(Connection& owner, int oldest);

} // namespace tekil::db

// Builds the views and functions of sql/routines, inside the migrator's transaction.
#pragma once

#include "core/db/migrator.h"

namespace tekil::db {

enum class Rebuild : std::uint8_t {
    All,
    Changed, // leaves the other views and triggers, and so the tables of running payments, unlocked
    ChangedBesideEngines, // and fails if a function or a view's column would no longer work as before
};
Result<void> buildRoutines(Transaction& transaction, const Schema& schema, Rebuild rebuild);

// Runs a migration's statements, with this database's role names.
Result<void> runMigration(Transaction& transaction, const sql::Migration& migration);

// Runs an expanding migration. PostgreSQL's fix of CVE-2026-6460 refuses a new column with a default while a parsed
// function body uses the table's row type, so such bodies are removed and restored within the transaction.
Result<void> runExpansion(Transaction& transaction, const sql::Migration& migration);

// Runs a contract migration, and builds again the views and functions that it dropped along with a column.
Result<void> contractAndRebuild(Transaction& transaction, const sql::Migration& migration, const Schema& schema);

} // namespace tekil::db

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

} // namespace tekil::db

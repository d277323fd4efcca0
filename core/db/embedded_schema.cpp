#include "core/db/migrator.h"

#include "sql_schema.h"

namespace tekil::db {

// Weak, so that the upgrade test can link tekild with the schema of a later release.
[[gnu::weak]] Schema embeddedSchema()
{
    return {sql::kMigrations, sql::kRoutines, sql::kRoutinesDigest, sql::kBootstrapRoles};
}

} // namespace tekil::db

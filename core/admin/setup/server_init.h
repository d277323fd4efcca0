// Sets Tekil up on a PostgreSQL server: roles, database and schema. It needs CREATEROLE and CREATEDB, and is safe to
// repeat.
#pragma once

#include "core/db/migrator.h"

namespace tekil::setup {

struct ServerInit {
    std::string adminDsn; // of any database that exists already
    std::string database = "tekil";
    // If empty, a new login gets a generated password and an existing one keeps its own.
    std::string ownerPassword = {}, enginePassword = {};
    std::string rolePrefix = {}; // if empty: that of the existing database, or one that no other database uses
};

struct GeneratedPassword {
    std::string login, password;
};

struct ServerInitReport {
    std::vector<GeneratedPassword> passwords; // in effect even if a later step failed
    std::string rolePrefix;
    bool createdDatabase = false;
    db::MigrationReport migration;
};

// Fills the report as far as it gets. Nothing is changed if the preflight fails.
Result<void> initServer(const ServerInit& init, ServerInitReport& report);

} // namespace tekil::setup

// Makes the templates that tests copy: "database SOCKETDIR NAME" on a running cluster, or "workspace DIR".
// A program of its own, so that tests of the window need nothing of core/.
#include "core/admin/workspace/workspace.h"
#include "core/db/migrator.h"

#include <cstdio>
#include <string>

using namespace tekil;

namespace {

int fail(const Error& error)
{
    std::fprintf(stderr, "test template: %s\n", error.detail.c_str());
    return 1;
}

// Migrations leave dead and unfrozen rows in the catalogs, which every copy would carry and clean up again.
// Tekil's own tables stay as a new database has them.
int compactCatalogs(const std::string& superuserDsn)
{
    const std::string catalogs
        = " pg_proc, pg_attribute, pg_attrdef, pg_class, pg_constraint, pg_depend, pg_description, "
          "pg_index, pg_rewrite, pg_shdepend, pg_trigger, pg_type";
    Result<db::Connection> superuser = db::Connection::open(superuserDsn,
                                                            {.statementTimeoutMs = 0, .lockTimeoutMs = 0});
    if (!superuser)
        return fail(superuser.error());
    for (const std::string& text : {"vacuum full" + catalogs, "vacuum (freeze, analyze)" + catalogs})
        if (Result<db::Rows> done = superuser->exec(text); !done)
            return fail(done.error());
    return 0;
}

// They are a third of a workspace's size, and only its creation uses them.
int dropTemplateDatabases(const std::string& superuserDsn)
{
    Result<db::Connection> superuser = db::Connection::open(superuserDsn,
                                                            {.statementTimeoutMs = 0, .lockTimeoutMs = 0});
    if (!superuser)
        return fail(superuser.error());
    for (const char* text :
         {"update pg_database set datistemplate = false", "drop database template0", "drop database template1"})
        if (Result<db::Rows> done = superuser->exec(text); !done)
            return fail(done.error());
    return 0;
}

int make(const std::string& host, const std::string& database, const db::Schema& schema)
{
    const std::string server = "host=" + host + " port=5432 ";
    db::ConnectionSettings settings;
    settings.statementTimeoutMs = 0;
    Result<db::Connection> superuser = db::Connection::open(server + "dbname=postgres user=postgres", settings);
    if (!superuser)
        return fail(superuser.error());
    for (const std::string& text :
         {std::string(schema.bootstrapRoles), "CREATE DATABASE " + database + " OWNER tekil_owner TEMPLATE template0"})
        if (Result<db::Rows> done = superuser->exec(text); !done)
            return fail(done.error());
    Result<db::Connection> owner = db::Connection::open(server + "user=tekil_owner dbname=" + database, settings);
    if (!owner)
        return fail(owner.error());
    if (Result<db::MigrationReport> migrated = db::migrate(*owner, schema); !migrated)
        return fail(migrated.error());
    return compactCatalogs(server + "user=postgres dbname=" + database);
}

} // namespace

int main(int argc, char** argv)
{
    const db::Schema schema = db::embeddedSchema();
    const std::string verb = argc > 1 ? argv[1] : "";
    if (verb == "database" && argc == 4)
        return make(argv[2], argv[3], schema);
    if (verb == "workspace" && argc == 3) {
        const auto made = workspace::Workspace::open(argv[2]);
        if (!made)
            return fail(made.error());
        const int failed = dropTemplateDatabases(made->dsn("postgres"));
        return failed != 0 ? failed : compactCatalogs(made->dsn("postgres"));
    }
    std::fputs("usage: make_test_template database SOCKETDIR NAME | workspace DIR\n", stderr);
    return 2;
}

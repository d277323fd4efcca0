// Makes the templates that tests copy: "database SOCKETDIR NAME" on a running cluster, or "workspace DIR".
// A program of its own, so that tests of the window need nothing of core/.
#include "core/db/migrator.h"
#include "core/workspace/workspace.h"

#include <cstdio>
#include <string>

using namespace tekil;

namespace {

int fail(const Error& error)
{
    std::fprintf(stderr, "test template: %s\n", error.detail.c_str());
    return 1;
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
    return 0;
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
        return made ? 0 : fail(made.error());
    }
    std::fputs("usage: make_test_template database SOCKETDIR NAME | workspace DIR\n", stderr);
    return 2;
}

// tekild server init: sets Tekil up on a PostgreSQL server.
#include "app/daemon/commands.h"

#include "app/daemon/setup_support.h"
#include "core/admin/setup/server_init.h"
#include "core/base/json.h"

#include <cstdio>

namespace tekil::daemon {

namespace {

std::string toJson(const std::string& database, const setup::ServerInitReport& report, bool isComplete)
{
    JsonWriter passwords;
    for (const setup::GeneratedPassword& each : report.passwords)
        passwords.member(each.login, each.password);
    JsonWriter out;
    out.member("database", database).boolean("complete", isComplete).boolean("created", report.createdDatabase);
    if (isComplete)
        out.number("schema", report.migration.to);
    out.member("rolePrefix", report.rolePrefix);
    return out.raw("passwords", passwords.take()).take();
}

void print(const std::string& database, const setup::ServerInitReport& report, bool isComplete)
{
    if (isComplete)
        std::printf("database %s %s, schema %d\n", database.c_str(), report.createdDatabase ? "created" : "is ready",
                    report.migration.to);
    for (const setup::GeneratedPassword& each : report.passwords)
        std::printf("password of %s, shown only once: %s\n", each.login.c_str(), each.password.c_str());
    if (isComplete)
        std::printf("connect as %sengine for tekild run, and as %sowner for the other commands\n",
                    report.rolePrefix.c_str(), report.rolePrefix.c_str());
}

} // namespace

int serverInit(const TargetOptions& options, const ServerInitOptions& init, bool json)
{
    if (options.dsn.empty())
        return usage("name the server with --dsn: a login with CREATEROLE and CREATEDB, and an existing database such "
                     "as postgres");
    const auto ownerPassword = firstLineOf(init.ownerPasswordFile);
    const auto enginePassword = firstLineOf(init.enginePasswordFile);
    if (!ownerPassword || !enginePassword)
        return fail(ownerPassword ? enginePassword.error() : ownerPassword.error());
    const auto target = Target::open(options);
    if (!target)
        return fail(target.error());
    setup::ServerInitReport report;
    const auto done = setup::initServer({.adminDsn = options.dsn,
                                         .database = init.database,
                                         .ownerPassword = *ownerPassword,
                                         .enginePassword = *enginePassword,
                                         .rolePrefix = init.rolePrefix},
                                        report);
    // Passwords are printed after a failure too, because a second run finds the logins and generates none.
    if (!json)
        print(init.database, report, done.ok());
    else if (done || !report.passwords.empty())
        std::printf("%s\n", toJson(init.database, report, done.ok()).c_str());
    return done ? 0 : fail(done.error());
}

} // namespace tekil::daemon

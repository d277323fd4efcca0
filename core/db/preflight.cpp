#include "core/db/preflight.h"

#include "core/db/compatibility.h"
#include "core/db/role_names.h"
#include "sql_queries.h"

namespace tekil::db {

namespace {

constexpr int kOldestServer = 150'000;

enum Fact : std::uint8_t { Pid, IsStandby, IsReadOnly, Login, Name, Encoding };

Error refused(std::string detail)
{
    return {ErrorCode::Refused, std::move(detail)};
}

// Not prepared, because a pooler may run it in another client's session.
Result<Rows> readFacts(Connection& connection)
{
    return connection.exec(sql::db::serverFacts.text, Mode::Reads);
}

// In session mode, each client keeps one server process of its own. Otherwise a pooler hands out either the process
// that was used last, which the second client then shares, or the next in turn, which changes the first client's.
// The first client also asks twice in a row, because two clients that only alternate would keep two processes apart.
Result<bool> sharesSessions(Connection& first, std::int64_t firstPid)
{
    auto second = first.openAnother();
    Connection* const other = second ? &*second : &first;
    for (Connection* client : {&first, other, &first, &first, other, &first}) {
        const auto facts = readFacts(*client);
        if (!facts)
            return facts.error();
        if ((facts->int64(0, Pid) == firstPid) != (client == &first))
            return true;
    }
    return false;
}

Result<void> checkServer(Connection& connection, const Rows& facts)
{
    if (facts.int64(0, Pid) != connection.announcedPid()) {
        const auto shares = sharesSessions(connection, facts.int64(0, Pid));
        if (!shares)
            return shares.error();
        if (*shares)
            return refused("the connection pooler is in transaction or statement mode, which loses session settings "
                           "and prepared statements: set pool_mode = session, or connect directly");
    }
    if (facts.boolean(0, IsStandby))
        return refused("the server is a read-only standby: connect to the primary, or list every host in the "
                       "connection string");
    if (facts.boolean(0, IsReadOnly))
        return refused("the database is read-only: turn default_transaction_read_only off, or connect to the primary");
    return {};
}

Result<void> checkEncoding(const Rows& facts)
{
    if (facts.text(0, Encoding) != "UTF8")
        return refused("the database " + std::string(facts.text(0, Name)) + " has the encoding "
                       + std::string(facts.text(0, Encoding))
                       + ", not UTF8: create a new one with tekild server init --database NAME, or restore a dump "
                         "into a UTF8 database");
    return {};
}

Result<void> checkRoles(Connection& connection)
{
    const auto prefix = readRolePrefix(connection);
    const auto roles = prefix ? connection.run(sql::db::missingRoles, Params().add(*prefix), Mode::Reads)
                              : prefix.error();
    if (!roles)
        return roles.error();
    if (const auto missing = roles->optionalText(0, 0))
        return refused("the server lacks Tekil's roles (" + std::string(*missing)
                       + "): run tekild server init with a login that has CREATEROLE and CREATEDB");
    return {};
}

Result<void> checkSchemaIsServed(Connection& connection, const Rows& facts)
{
    const auto state = checkSchema(connection, embeddedSchema());
    if (!state && state.error().code == ErrorCode::PermissionDenied)
        return Error{ErrorCode::PermissionDenied,
                     "permission denied for the login " + std::string(facts.text(0, Login))
                         + ": connect as tekil_engine to run an engine, and as tekil_owner for other commands"};
    if (!state)
        return state.error();
    if (*state == SchemaState::Newer)
        return checkNotOutdated(connection, embeddedSchema());
    if (*state == SchemaState::Empty)
        return Error{ErrorCode::SchemaMismatch,
                     "the database " + std::string(facts.text(0, Name))
                         + " has no Tekil schema: check dbname; for a new database, run: tekild migrate"};
    if (*state == SchemaState::Current)
        return {};
    const auto found = connection.run(sql::db::servedSchemas, {}, Mode::Reads);
    if (!found)
        return found.error();
    const int own = embeddedSchema().version();
    const std::string difference = found->int64(0, 0) == own ? "its views and functions differ"
                                                             : "it has schema " + std::to_string(found->int64(0, 0));
    return Error{ErrorCode::SchemaMismatch, "the database is not at this program's schema " + std::to_string(own) + ": "
                                                + difference + "; run: tekild migrate"};
}

Result<void> runChecks(Connection& connection, Preflight stage, bool withRoles)
{
    if (const int version = connection.serverVersion(); version != 0 && version < kOldestServer)
        return refused("the server runs PostgreSQL " + std::to_string(version / 10'000)
                       + ": upgrade it to 15 or later");
    const auto facts = readFacts(connection);
    if (!facts)
        return facts.error();
    Result<void> checked = checkServer(connection, *facts);
    if (checked && stage >= Preflight::Database)
        checked = checkEncoding(*facts);
    if (checked && stage >= Preflight::Database && withRoles)
        checked = checkRoles(connection);
    if (checked && stage >= Preflight::Schema)
        checked = checkSchemaIsServed(connection, *facts);
    return checked;
}

} // namespace

Result<void> preflight(Connection& connection, Preflight stage)
{
    return runChecks(connection, stage, true);
}

Result<void> checkDurability(Connection& connection)
{
    const auto off = connection.run(sql::db::unsafeSettings, {}, Mode::Reads);
    if (!off)
        return off.error();
    if (off->count() == 0)
        return {};
    const std::string setting(off->text(0, 0));
    return refused(
        "the server runs with " + setting + " off and can lose payments that it has confirmed: set " + setting
        + " = on in its configuration and restart it; a managed service that does not allow that cannot be used");
}

Result<void> checkBeforeChange(Connection& connection, Preflight stage)
{
    const auto checked = preflight(connection, stage);
    return checked ? checkDurability(connection) : checked;
}

Result<void> asUnavailable(const Result<void>& checked)
{
    return checked ? checked : Error{ErrorCode::DatabaseUnavailable, checked.error().detail, checked.error().sqlState};
}

Result<void> checkEngineConnection(Connection& connection)
{
    // The engine checked the roles when it started. In a new session, that costs more than the other checks together.
    return asUnavailable(runChecks(connection, Preflight::Schema, false));
}

} // namespace tekil::db

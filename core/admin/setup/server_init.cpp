#include "core/admin/setup/server_init.h"

#include "core/admin/setup/connection_access.h"
#include "core/admin/setup/operators.h"
#include "core/base/password.h"
#include "core/db/preflight.h"
#include "core/db/role_names.h"
#include "sql_queries.h"

#include <thread>

namespace tekil::setup {

namespace {

constexpr std::size_t kLongestName = 63; // PostgreSQL cuts a longer one short
constexpr int kReplicationTries = 5;

enum Column : std::uint8_t { Login, MayCreate, DatabaseOwner, Encoding };

struct RoleSet {
    std::string prefix;
    bool hasOwner = false, hasEngine = false;
    std::string otherDatabases; // that use these roles
};

Result<RoleSet> readRoleSet(db::Connection& admin, const std::string& prefix, const std::string& database)
{
    const auto rows = admin.run(sql::server::roleUse, db::Params().add(prefix).add(database), db::Mode::Reads);
    if (!rows)
        return rows.error();
    return RoleSet{prefix, rows->boolean(0, 0), rows->boolean(0, 1),
                   std::string(rows->optionalText(0, 2).value_or(""))};
}

// "tekil_staging_" for both staging and tekil_staging. Later choices have a number.
std::string prefixFor(std::string_view database, int choice)
{
    constexpr std::size_t kLongestPart = 40;
    if (database.starts_with(db::kDefaultRolePrefix))
        database.remove_prefix(db::kDefaultRolePrefix.size());
    std::string prefix(db::kDefaultRolePrefix);
    for (const char c : database.substr(0, kLongestPart)) {
        const char lower = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
        prefix += (lower >= 'a' && lower <= 'z') || (lower >= '0' && lower <= '9') ? lower : '_';
    }
    return prefix + (choice > 1 ? std::to_string(choice) : "") + "_";
}

Result<RoleSet> rolesOfNewDatabase(db::Connection& admin, const ServerInit& init)
{
    auto roles = readRoleSet(admin, init.rolePrefix.empty() ? std::string(db::kDefaultRolePrefix) : init.rolePrefix,
                             init.database);
    for (int choice = 1; roles && !roles->otherDatabases.empty(); ++choice) {
        if (!init.rolePrefix.empty())
            return Error{ErrorCode::Refused, "the roles " + init.rolePrefix + "* belong to the database "
                                                 + roles->otherDatabases + ": choose another --role-prefix"};
        roles = readRoleSet(admin, prefixFor(init.database, choice), init.database);
    }
    return roles;
}

Result<RoleSet> rolesOfExistingDatabase(db::Connection& admin, const ServerInit& init, const std::string& owner)
{
    const std::string prefix = init.rolePrefix.empty() ? owner.substr(0, owner.rfind('_') + 1) : init.rolePrefix;
    if (!db::isRolePrefix(prefix) || owner != prefix + "owner")
        return Error{ErrorCode::Refused, "the database " + init.database + " exists and belongs to " + owner + ", not "
                                             + (init.rolePrefix.empty() ? "tekil_" : prefix)
                                             + "owner: name a new one with --database"};
    auto roles = readRoleSet(admin, prefix, init.database);
    if (roles && !roles->otherDatabases.empty() && !(init.ownerPassword.empty() && init.enginePassword.empty()))
        return Error{
            ErrorCode::Refused,
            "the database " + init.database + " shares its logins with " + roles->otherDatabases
                + ", so a new password would apply there too: omit the password files, or name a new database"};
    return roles;
}

Result<void> checkState(const ServerInit& init, const db::Rows& state)
{
    if (!state.boolean(0, MayCreate))
        return Error{ErrorCode::Refused,
                     "the login " + std::string(state.text(0, Login))
                         + " needs CREATEROLE and CREATEDB: grant them, or connect as another login"};
    if (state.isNull(0, Encoding))
        return {};
    const std::string exists = "the database " + init.database + " exists";
    if (state.text(0, Encoding) != "UTF8")
        return Error{ErrorCode::Refused, exists + " with the encoding " + std::string(state.text(0, Encoding))
                                             + ", not UTF8: name a new one with --database"};
    return {};
}

// Runs the command that the statement returns.
Result<void> runCommand(db::Connection& admin, const sql::Statement& statement, const db::Params& params)
{
    auto rows = admin.run(statement, params, db::Mode::Reads);
    if (rows)
        rows = admin.exec(rows->text(0, 0));
    return rows ? Result<void>() : rows.error();
}

Result<std::vector<GeneratedPassword>> createRoles(db::Connection& admin, const ServerInit& init, const RoleSet& roles)
{
    auto transaction = db::Transaction::begin(admin);
    if (!transaction)
        return transaction.error();
    if (const auto done = admin.exec(db::withRolePrefix(db::embeddedSchema().bootstrapRoles, roles.prefix)); !done)
        return done.error();
    std::vector<GeneratedPassword> generated;
    for (auto [login, password, exists] : {std::tuple(roles.prefix + "owner", init.ownerPassword, roles.hasOwner),
                                           {roles.prefix + "engine", init.enginePassword, roles.hasEngine}}) {
        if (password.empty() && exists)
            continue;
        if (password.empty()) {
            password = people::makePassword();
            generated.push_back({login, password});
        }
        const auto verifier = passwordVerifier(password);
        if (!verifier)
            return verifier.error();
        if (const auto set = runCommand(admin, sql::server::passwordCommand, db::Params().add(login).add(*verifier));
            !set)
            return set.error();
    }
    if (const auto committed = transaction->commit(); !committed)
        return committed.error();
    return generated;
}

Error withRemedy(Error error)
{
    if (error.code == ErrorCode::PermissionDenied)
        error.detail += ": another administrator created Tekil's roles; connect as that login or as a superuser";
    return error;
}

} // namespace

Result<void> initServer(const ServerInit& init, ServerInitReport& report)
{
    if (init.database.empty() || init.database.size() > kLongestName)
        return Error{ErrorCode::InvalidArgument, "a database name has 1 to 63 bytes"};
    if (!init.rolePrefix.empty() && !db::isRolePrefix(init.rolePrefix))
        return Error{ErrorCode::InvalidArgument,
                     "--role-prefix: use up to 52 of a-z, 0-9 and _, starting with tekil_ and ending with _"};
    db::ConnectionSettings settings{.applicationName = "tekild init", .statementTimeoutMs = 0};
    auto admin = db::Connection::open(init.adminDsn, settings);
    if (!admin)
        return admin.error();
    if (auto checked = db::checkBeforeChange(*admin, db::Preflight::Server); !checked)
        return checked;
    const auto state = admin->run(sql::server::state, db::Params().add(init.database), db::Mode::Reads);
    if (!state)
        return state.error();
    if (auto checked = checkState(init, *state); !checked)
        return checked;
    const auto roles = state->isNull(0, DatabaseOwner)
                           ? rolesOfNewDatabase(*admin, init)
                           : rolesOfExistingDatabase(*admin, init, std::string(state->text(0, DatabaseOwner)));
    if (!roles)
        return roles.error();
    report.rolePrefix = roles->prefix;
    const std::string ownerRole = roles->prefix + "owner";

    auto generated = createRoles(*admin, init, *roles);
    if (!generated)
        return withRemedy(generated.error());
    report.passwords = *std::move(generated);
    if (state->isNull(0, Encoding)) {
        if (auto created = runCommand(*admin, sql::server::databaseCommand,
                                      db::Params().add(init.database).add(ownerRole));
            !created)
            return created;
        report.createdDatabase = true;
    }

    settings.database = init.database;
    settings.extra = {{"role", ownerRole}};
    auto owner = db::Connection::open(init.adminDsn, settings);
    // Of several hosts, libpq stops at a standby that does not have the new database yet.
    for (int tries = 0; !owner && report.createdDatabase && tries < kReplicationTries; ++tries) {
        std::this_thread::sleep_for(std::chrono::seconds(1));
        owner = db::Connection::open(init.adminDsn, settings);
    }
    if (!owner)
        return Error{owner.error().code, owner.error().detail + "; let this login connect to " + init.database
                                             + " and repeat, or run tekild migrate as " + ownerRole};
    auto migrated = db::migrate(*owner, db::embeddedSchema());
    if (!migrated)
        return migrated.error();
    report.migration = *std::move(migrated);
    return restrictConnections(*owner, report.migration.from == 0);
}

} // namespace tekil::setup

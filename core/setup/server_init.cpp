#include "core/setup/server_init.h"

#include "core/base/password.h"
#include "core/db/preflight.h"
#include "core/people/operators.h"
#include "sql_queries.h"

#include <thread>

namespace tekil::setup {

namespace {

constexpr std::size_t kLongestName = 63; // PostgreSQL cuts a longer one short
constexpr int kReplicationTries = 5;

enum Column : std::uint8_t { Login, MayCreate, HasOwner, HasEngine, DatabaseOwner, Encoding };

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
    if (state.text(0, DatabaseOwner) != "tekil_owner")
        return Error{ErrorCode::Refused, exists + " and belongs to " + std::string(state.text(0, DatabaseOwner))
                                             + ", not tekil_owner: name a new one with --database"};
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

Result<std::vector<GeneratedPassword>> createRoles(db::Connection& admin, const ServerInit& init, const db::Rows& state)
{
    auto transaction = db::Transaction::begin(admin);
    if (!transaction)
        return transaction.error();
    if (const auto done = admin.exec(db::embeddedSchema().bootstrapRoles); !done)
        return done.error();
    std::vector<GeneratedPassword> generated;
    for (auto [login, password, exists] : {std::tuple("tekil_owner", init.ownerPassword, state.boolean(0, HasOwner)),
                                           {"tekil_engine", init.enginePassword, state.boolean(0, HasEngine)}}) {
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

    auto generated = createRoles(*admin, init, *state);
    if (!generated)
        return withRemedy(generated.error());
    report.passwords = *std::move(generated);
    if (state->isNull(0, Encoding)) {
        if (auto created = runCommand(*admin, sql::server::databaseCommand, db::Params().add(init.database)); !created)
            return created;
        report.createdDatabase = true;
    }

    settings.database = init.database;
    settings.extra = {{"role", "tekil_owner"}};
    auto owner = db::Connection::open(init.adminDsn, settings);
    // Of several hosts, libpq stops at a standby that does not have the new database yet.
    for (int tries = 0; !owner && report.createdDatabase && tries < kReplicationTries; ++tries) {
        std::this_thread::sleep_for(std::chrono::seconds(1));
        owner = db::Connection::open(init.adminDsn, settings);
    }
    if (!owner)
        return Error{owner.error().code, owner.error().detail + "; let this login connect to " + init.database
                                             + " and repeat, or run tekild migrate as tekil_owner"};
    auto migrated = db::migrate(*owner, db::embeddedSchema());
    if (!migrated)
        return migrated.error();
    report.migration = *std::move(migrated);
    return {};
}

} // namespace tekil::setup

// tekild server restored: makes a restored PostgreSQL server safe to use.
#include "app/daemon/commands.h"

#include "core/admin/audit/store.h"
#include "core/admin/setup/connection_access.h"
#include "core/admin/setup/operators.h"
#include "core/base/json.h"
#include "core/db/preflight.h"
#include "core/payments/recovery/left_behind.h"
#include "core/payments/recovery/outgoing_pause.h"

#include <unistd.h>

#include <cstdio>

namespace tekil::daemon {

namespace {

struct RestoredServer {
    recovery::AfterRestore payments;
    people::Rebinding operators;
};

std::string jsonArray(const std::vector<std::string>& texts)
{
    std::string items;
    for (const std::string& text : texts)
        items += (items.empty() ? "" : ",") + quoteJson(text);
    return "[" + items + "]";
}

std::string toJson(const RestoredServer& restored, bool withPasswords)
{
    std::string created;
    for (const people::RemadeLogin& login : restored.operators.created) {
        JsonWriter item;
        item.member("login", login.login);
        if (withPasswords)
            item.member("password", login.password);
        created += (created.empty() ? "" : ",") + item.take();
    }
    return JsonWriter()
        .number("processing", restored.payments.processing)
        .number("unknown", restored.payments.unknown)
        .number("claimed", restored.payments.claimed)
        .number("claimsInDoubt", restored.payments.kept)
        .raw("rebound", jsonArray(restored.operators.rebound))
        .raw("created", "[" + created + "]")
        .raw("problems", jsonArray(restored.operators.problems))
        .take();
}

void print(const RestoredServer& restored)
{
    std::printf("%s open payments, and all open or approved refunds, now count as possibly sent\n",
                std::to_string(restored.payments.processing + restored.payments.unknown).c_str());
    for (const std::string& login : restored.operators.rebound)
        std::printf("operator %s is bound to its login again\n", login.c_str());
    for (const people::RemadeLogin& login : restored.operators.created)
        std::printf("operator %s has a new login; password (shown once): %s\n", login.login.c_str(),
                    login.password.c_str());
    for (const std::string& problem : restored.operators.problems)
        std::printf("%s\n", problem.c_str());
    std::printf("payments that began after the restore point are missing: import the providers' settlement files "
                "before merchants retry\n");
    std::printf("%s\n", recovery::kPauseAdvice);
}

Result<RestoredServer> prepareServer(const Target& target)
{
    auto connection = db::Connection::open(target.dsn("tekil_owner"),
                                           {.applicationName = "tekild restored", .statementTimeoutMs = 0});
    if (!connection)
        return connection.error();
    if (const auto checked = db::checkBeforeChange(*connection, db::Preflight::Schema); !checked)
        return checked.error();
    auto transaction = db::Transaction::begin(*connection);
    if (!transaction)
        return transaction.error();
    const auto paused = recovery::pauseOutgoing(*connection);
    const auto payments = paused ? recovery::treatAfterRestore(*connection) : paused.error();
    if (!payments && payments.error().code == ErrorCode::PermissionDenied)
        return Error{ErrorCode::PermissionDenied, "permission denied; connect as tekil_owner"};
    if (!payments)
        return payments.error();
    auto operators = people::rebindOperators(*connection);
    if (!operators)
        return operators.error();
    RestoredServer restored{*payments, *std::move(operators)};
    auto done = audit::writeAct(*connection, {"owner", "tekild server restored, uid " + std::to_string(getuid()),
                                              "server.restored", "server", toJson(restored, false)});
    if (done && !target.workspace()) // a dump may lack the database's own privileges
        done = setup::restrictConnections(*connection, false);
    if (done)
        done = transaction->commit();
    if (!done)
        return done.error();
    return restored;
}

} // namespace

int serverRestored(const TargetOptions& options, bool json)
{
    if (options.dsn.empty() && options.workspace.empty())
        return usage("name the restored database with --dsn, or a workspace copied from disk with --workspace");
    auto target = Target::open(options);
    if (!target)
        return fail(target.error());
    const auto restored = prepareServer(*target);
    if (!restored)
        return fail(restored.error());
    if (json)
        std::printf("%s\n", toJson(*restored, true).c_str());
    else
        print(*restored);
    if (const auto closed = target->close(); !closed)
        return fail(closed.error());
    if (!restored->operators.problems.empty())
        return fail(Error{ErrorCode::Refused, "payments are protected, but " + restored->operators.problems.front()});
    return 0;
}

} // namespace tekil::daemon

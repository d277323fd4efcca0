// tekild workspace upgrade: moves a workspace to a newer PostgreSQL.
#include "app/daemon/admin_support.h"

#include "core/admin/audit/store.h"
#include "core/admin/setup/operators.h"
#include "core/base/json.h"
#include "core/payments/recovery/left_behind.h"

namespace tekil::daemon {

namespace {

// The new cluster has another identity, as after a restore. And from PostgreSQL 16 on, the operators' groups must have
// been granted by the role that will revoke them.
Result<void> prepareCluster(const std::string& superuserDsn)
{
    auto connection = db::Connection::open(superuserDsn,
                                           {.applicationName = "tekild upgrade", .statementTimeoutMs = 0});
    if (!connection)
        return connection.error();
    if (const auto treated = recovery::treatAfterRestore(*connection); !treated)
        return treated.error();
    const auto operators = people::rebindOperators(*connection);
    if (!operators)
        return operators.error();
    for (const people::RemadeLogin& login : operators->created)
        std::fprintf(stderr, "operator %s had no login; set a password with tekild admin operator reset-password\n",
                     login.login.c_str());
    if (!operators->problems.empty())
        return Error{ErrorCode::Refused, operators->problems.front()};
    return audit::writeAct(
        *connection, {"owner", "tekild workspace upgrade, uid " + std::to_string(getuid()), "workspace.upgrade",
                      "workspace", JsonWriter().number("postgresMajor", connection->serverVersion() / 10'000).take()});
}

} // namespace

int workspaceUpgrade(const TargetOptions& options, bool json)
{
    if (!options.dsn.empty())
        return usage("tekild workspace upgrade is for a local workspace: omit --dsn, or use pg_upgrade for a server");
    const auto report = workspace::Workspace::upgrade(workspaceDirectory(options), prepareCluster);
    if (!report)
        return fail(report.error());
    JsonWriter out;
    out.number("from", report->from).number("to", report->to);
    const std::string to = "PostgreSQL " + std::to_string(report->to);
    if (report->setAside.empty())
        return tell(json, out.null("setAside").take(), "the workspace uses " + to + ", and no newer one is installed");
    return tell(json, out.member("setAside", report->setAside).take(),
                "upgraded to " + to + "; the old data is kept in " + report->setAside);
}

} // namespace tekil::daemon

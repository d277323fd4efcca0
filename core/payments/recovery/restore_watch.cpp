#include "core/payments/recovery/restore_watch.h"

#include "core/base/clock.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::recovery {

void RestoreWatch::onNewServer(OnNewServer handler)
{
    const std::lock_guard lock(m_mutex);
    m_onNewServer = std::move(handler);
}

Result<void> RestoreWatch::check(db::Connection& connection)
{
    const auto server = connection.run(sql::recovery::serverState, {}, db::Mode::Reads);
    if (!server)
        return server.error();
    const std::lock_guard lock(m_mutex);
    if (server->boolean(0, 0))
        if (auto handled = handleRestore(false); !handled)
            return handled;
    if (m_onNewServer && server->text(0, 1) != m_incarnation)
        if (auto handled = checkNewServer(connection); !handled)
            return handled;
    m_incarnation = server->text(0, 1);
    m_checkedAt = bootTime();
    m_synchronousChecks = server->boolean(0, 2) ? m_synchronousChecks + 1 : 0;
    return {};
}

Result<void> RestoreWatch::checkNewServer(db::Connection& connection) const
{
    const auto hasLost = m_onNewServer(connection, m_checkedAt);
    if (!hasLost)
        return hasLost.error();
    if (*hasLost || m_incarnation.empty())
        return {};
    const auto confirmed = connection.run(sql::recovery::confirmCommits,
                                          db::Params().add(m_instance).add(m_synchronousChecks >= 2));
    return confirmed ? Result<void>() : confirmed.error();
}

// On its own connection, because many open payments take longer than a batch's statement timeout.
Result<void> RestoreWatch::handleRestore(bool commitsLost) const
{
    auto connection = db::Connection::open(
        m_dsn, {.applicationName = "tekil restore", .connectTimeoutSeconds = 3, .statementTimeoutMs = 600'000});
    if (!connection)
        return connection.error();
    const auto rows = connection->run(sql::recovery::detectRestore, db::Params().add(m_instance).add(commitsLost));
    if (!rows)
        return Error{ErrorCode::DatabaseUnavailable, "the restored database is not ready: " + rows.error().detail};
    if (rows->count() > 0)
        spdlog::warn("the database was restored or promoted ({}): {} open payments count as possibly sent",
                     rows->text(0, 0), rows->int64(0, 1));
    return {};
}

} // namespace tekil::recovery

#include "core/jobs/job_connection.h"

namespace tekil::jobs {

JobConnection::JobConnection(std::string dsn, db::ConnectionSettings settings)
    : m_dsn(std::move(dsn)), m_settings(std::move(settings))
{
}

Result<db::Rows> JobConnection::run(const sql::Statement& statement, const db::Params& params, db::Mode mode)
{
    if (const std::lock_guard lock(m_mutex); m_shutDown)
        return Error{ErrorCode::Draining, "the job is shutting down"};
    if (!m_connection || !m_connection->healthy()) {
        auto opened = db::Connection::open(m_dsn, m_settings);
        if (!opened)
            return opened.error();
        const std::lock_guard lock(m_mutex);
        m_connection.emplace(*std::move(opened));
    }
    return m_connection->run(statement, params, mode);
}

void JobConnection::shutDown()
{
    const std::lock_guard lock(m_mutex);
    m_shutDown = true;
    if (m_connection)
        m_connection->cancel();
}

} // namespace tekil::jobs

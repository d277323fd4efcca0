#include "core/jobs/job_connection.h"

#include "core/db/preflight.h"

namespace tekil::jobs {

db::ConnectionSettings batchSettings(const std::string& name, std::chrono::milliseconds statementTimeout)
{
    db::ConnectionSettings settings;
    settings.applicationName = "tekil " + name;
    settings.connectTimeoutSeconds = 3;
    settings.statementTimeoutMs = static_cast<int>(statementTimeout.count());
    settings.lockTimeoutMs = 1'000;
    settings.preflight = db::checkEngineConnection;
    // Plans for arrays of any length, made once: the rows of a batch first, then what they need by key. What is worked
    // on is in memory, so that pages cost nothing and rows cost all; with the usual costs, a batch's look-ups seem
    // dearer than reading a young table whole.
    settings.extra = {{"plan_cache_mode", "force_generic_plan"},
                      {"seq_page_cost", "0"},
                      {"random_page_cost", "0"},
                      {"cpu_tuple_cost", "1"},
                      {"cpu_index_tuple_cost", "1"},
                      {"enable_seqscan", "off"},
                      {"enable_hashjoin", "off"},
                      {"enable_mergejoin", "off"}};
    return settings;
}

JobConnection::JobConnection(std::string dsn, db::ConnectionSettings settings)
    : m_dsn(std::move(dsn)), m_settings(std::move(settings))
{
}

Result<db::Connection*> JobConnection::get()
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
    return &*m_connection;
}

Result<db::Rows> JobConnection::run(const sql::Statement& statement, const db::Params& params, db::Mode mode)
{
    const auto connection = get();
    if (!connection)
        return connection.error();
    return (*connection)->run(statement, params, mode);
}

void JobConnection::close()
{
    const std::lock_guard lock(m_mutex);
    m_connection.reset();
}

void JobConnection::shutDown()
{
    const std::lock_guard lock(m_mutex);
    m_shutDown = true;
    if (m_connection)
        m_connection->cancel();
}

} // namespace tekil::jobs

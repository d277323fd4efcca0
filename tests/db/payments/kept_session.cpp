#include "tests/db/payments/kept_session.h"

namespace tekil::test {

KeptSession::KeptSession(const TestDatabase& database, const std::string& user, db::ConnectionSettings settings)
    : m_dsn(database.dsn(user)), m_use(user + settings.applicationName), m_settings(std::move(settings))
{
}

Result<db::Connection> KeptSession::open()
{
    if (auto kept = all().extract(m_use)) {
        stopSparingSession(pidIn(kept.mapped().state));
        if (kept.mapped().dsn == m_dsn && kept.mapped().connection.exec("discard sequences")) {
            m_state = kept.mapped().state;
            return std::move(kept.mapped().connection);
        }
    }
    auto connection = db::Connection::open(m_dsn, m_settings);
    if (connection && reusesDatabases())
        m_state = stateOf(*connection);
    return connection;
}

void KeptSession::keep(db::Connection& connection) const
{
    if (m_state.empty() || stateOf(connection) != m_state)
        return;
    spareSession(pidIn(m_state));
    all().insert_or_assign(m_use, Kept{m_dsn, m_state, std::move(connection)});
}

std::map<std::string, KeptSession::Kept>& KeptSession::all()
{
    static auto& kept = *new std::map<std::string, Kept>; // static fixtures use it at exit
    return kept;
}

std::string KeptSession::pidIn(const std::string& state)
{
    return state.substr(0, state.find(' '));
}

std::string KeptSession::stateOf(db::Connection& connection)
{
    const auto rows = connection.exec("select concat_ws(' ', pg_backend_pid(), current_user, now() = "
                                      "statement_timestamp(), array(select pg_listening_channels()),"
                                      " array(select name || setting from pg_settings where source = 'session'))");
    return rows ? std::string(rows->text(0, 0)) : "";
}

} // namespace tekil::test

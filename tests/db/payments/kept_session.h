// Carries a fixture's connection over to the next test of a reused database, so that its routines stay compiled.
#pragma once

#include "core/db/connection.h"
#include "tests/support/cluster.h"
#include "tests/support/database_reuse.h"

#include <map>

namespace tekil::test {

// Declare it before the connection, which open() makes and the fixture's destructor passes to keep().
class KeptSession {
public:
    KeptSession(const TestDatabase& database, const std::string& user, db::ConnectionSettings settings = {})
        : m_database(database.name()), m_dsn(database.dsn(user)), m_use(user + settings.applicationName),
          m_settings(std::move(settings))
    {
    }

    Result<db::Connection> open()
    {
        if (auto kept = all().extract(m_use);
            kept && kept.mapped().dsn == m_dsn && kept.mapped().connection.exec("discard sequences")) {
            m_state = kept.mapped().state;
            return std::move(kept.mapped().connection);
        }
        auto connection = db::Connection::open(m_dsn, m_settings);
        if (connection && reusesDatabases())
            m_state = stateOf(*connection);
        return connection;
    }

    // Only a session that the test has left as it was.
    void keep(db::Connection& connection) const
    {
        if (m_state.empty() || stateOf(connection) != m_state)
            return;
        spareSession(m_database, m_state.substr(0, m_state.find(' ')));
        all().insert_or_assign(m_use, Kept{m_dsn, m_state, std::move(connection)});
    }

private:
    struct Kept {
        std::string dsn, state;
        db::Connection connection;
    };

    static std::map<std::string, Kept>& all()
    {
        static auto& kept = *new std::map<std::string, Kept>; // static fixtures use it at exit
        return kept;
    }

    // Its pid, role, settings and channels, and whether it is outside a transaction.
    static std::string stateOf(db::Connection& connection)
    {
        const auto rows = connection.exec("select concat_ws(' ', pg_backend_pid(), current_user, now() = "
                                          "statement_timestamp(), array(select pg_listening_channels()),"
                                          " array(select name || setting from pg_settings where source = 'session'))");
        return rows ? std::string(rows->text(0, 0)) : "";
    }

    const std::string m_database, m_dsn, m_use;
    const db::ConnectionSettings m_settings;
    std::string m_state;
};

} // namespace tekil::test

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
    KeptSession(const TestDatabase& database, const std::string& user, db::ConnectionSettings settings = {});

    Result<db::Connection> open();

    // Only a session that the test has left as it was.
    void keep(db::Connection& connection) const;

private:
    struct Kept {
        std::string dsn, state;
        db::Connection connection;
    };

    static std::map<std::string, Kept>& all();

    // Its pid, role, settings and channels, and whether it is outside a transaction.
    static std::string stateOf(db::Connection& connection);
    static std::string pidIn(const std::string& state);

    const std::string m_dsn, m_use;
    const db::ConnectionSettings m_settings;
    std::string m_state;
};

} // namespace tekil::test

// Runs a test's own SQL. Connections are reused: starting a backend costs far more than most statements do.
#pragma once

#include <string>

struct pg_conn;

namespace tekil::test {

// The first column of the first row, or "". Each call starts with default settings and no transaction. Aborts on an
// error. From any thread.
std::string runSql(const std::string& dsn, const std::string& text);
void closeSql(const std::string& dsnPrefix);
// The pids of the idle connections' backends, each after a comma.
std::string pooledBackends();

// For several statements in one session. A connection that is returned inside a transaction is closed.
pg_conn* borrowConnection(const std::string& dsn);
void returnConnection(const std::string& dsn, pg_conn* connection);

} // namespace tekil::test

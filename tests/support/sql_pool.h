// Runs a test's own SQL. Connections are reused: starting a backend costs far more than most statements do.
#pragma once

#include <string>

namespace tekil::test {

// The first column of the first row, or "". Each call starts with default settings and no transaction. Aborts on an
// error. From any thread.
std::string runSql(const std::string& dsn, const std::string& text);
void closeSql(const std::string& dsnPrefix);

} // namespace tekil::test

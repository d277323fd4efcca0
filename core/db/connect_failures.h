// The latest failures of this process to open a database connection, whichever thread needed it. Thread-safe.
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace tekil::db {

void noteConnectFailure(std::string detail);

// The last error, if at least three attempts have failed after this bootTime().
std::optional<std::string> repeatedConnectFailure(std::chrono::nanoseconds after);

} // namespace tekil::db

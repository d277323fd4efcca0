// Database connections that this process could not open or has lost, whichever thread needed them. Thread-safe.
#pragma once

#include "core/base/log.h"

#include <chrono>
#include <optional>
#include <string>

namespace tekil::db {

void noteConnectFailure(std::string detail);

// The last error, if at least three attempts have failed after this bootTime().
std::optional<std::string> repeatedConnectFailure(std::chrono::nanoseconds after);

// Logs the failure of an engine's task as "what: detail". A lost connection is only a debug line, because every task
// fails then: the engine logs an outage once, and raises an alarm if only new connections fail.
void logFailure(std::string_view what, const Error& error, logging::Level level = logging::Level::Warning);

} // namespace tekil::db

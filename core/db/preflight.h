// What must hold of a PostgreSQL server before Tekil changes anything on it. Every failure is one line with its remedy.
#pragma once

#include "core/db/connection.h"

namespace tekil::db {

// Each stage includes the ones before it.
enum class Preflight : std::uint8_t {
    Server, // version 15 or later, a writable primary, and no pooler that shares sessions
    Database, // UTF8, and Tekil's roles exist
    Schema, // this program's schema, which this login may use
};

// Refused or SchemaMismatch; other errors are the connection's own.
Result<void> preflight(Connection& connection, Preflight stage);

// Refused if the server can lose commits that it has confirmed. It is separate because a reload changes these settings
// on open connections, so an engine repeats it with every heartbeat.
Result<void> checkDurability(Connection& connection);

// Both, for a command or for an engine's start.
Result<void> checkBeforeChange(Connection& connection, Preflight stage);

// Turns a failed check into DatabaseUnavailable, so that a running engine responds with 503 and tries again.
Result<void> asUnavailable(const Result<void>& checked);

// ConnectionSettings::preflight of a running engine.
Result<void> checkEngineConnection(Connection& connection);

} // namespace tekil::db

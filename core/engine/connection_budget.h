// How many database connections an engine needs, and how many the server allows it.
#pragma once

#include "core/db/connection.h"
#include "core/engine/engine.h"

namespace tekil::engine {

// Opened only when needed: for reads, lists and refunds, or for imports and replays under overload.
inline constexpr std::int64_t kSpareConnections = 4;

// Refused if a limit is below what ordinary traffic needs, so that the engine could never work whole.
Result<void> checkConnectionBudget(db::Connection& connection, const EngineOptions& options);

struct FreeConnections {
    std::string limit; // the tightest one, such as "max_connections"
    std::int64_t count = 0;
};
Result<FreeConnections> readFreeConnections(db::Connection& connection);

} // namespace tekil::engine

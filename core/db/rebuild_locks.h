// Lets a rebuild of the routines finish under steady traffic.
#pragma once

#include "core/db/migrator.h"

namespace tekil::db {

// A rebuild locks views and tables as it reaches them. A payment that waits for an early one may hold a later one, and
// under load one always does. So retries take the locks before any work, starting with those that timed out before.
class RebuildLocks {
public:
    // Call it at the start of every attempt. It does nothing in the first, which then locks only what it changes.
    Result<void> take(Transaction& transaction, const Schema& schema);

private:
    bool m_isRetry = false;
    std::vector<std::string> m_contended; // statements, the latest first
};

} // namespace tekil::db

// The cache's namespace. It differs between databases and changes with every restore, promotion or restart of
// PostgreSQL, because each of these can lose commits.
#pragma once

#include "core/db/connection.h"

#include <chrono>
#include <mutex>

namespace tekil::cache {

struct Generation {
    std::string name;
    std::int64_t databaseTimeUs = 0;
    std::chrono::nanoseconds requestedAt{}; // bootTime() before the database read its clock

    std::chrono::nanoseconds age() const;
    // The database's clock now. The estimate is never behind, so no entry outlives its key.
    std::int64_t nowUs() const;
};

// Thread-safe.
class GenerationWatch {
public:
    // A failure also withdraws the current generation.
    Result<Generation> confirm(db::Connection& connection);
    // Nothing unless the database confirmed it within the last 1.5 s.
    std::optional<Generation> current() const;

private:
    mutable std::mutex m_mutex;
    std::optional<Generation> m_generation;
};

} // namespace tekil::cache

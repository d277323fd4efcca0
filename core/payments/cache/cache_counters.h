// What the cache has done since the engine started. Thread-safe.
#pragma once

#include <atomic>
#include <cstdint>

namespace tekil::cache {

struct CacheCounters {
    // Each lookup is one of these three.
    std::atomic<std::int64_t> hits = 0, misses = 0, bypassed = 0;
    std::atomic<std::int64_t> corrupt = 0; // also counted as misses
    std::atomic<std::int64_t> errors = 0;
    std::atomic<std::int64_t> writes = 0;
};

} // namespace tekil::cache

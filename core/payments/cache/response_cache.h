// The Redis cache of final payment responses. Only a hit decides anything; every other request goes to the database.
#pragma once

#include "core/metrics/registry.h"
#include "core/payments/cache/cache_reader.h"
#include "core/payments/cache/cache_writer.h"

namespace tekil::cache {

// Thread-safe, and no call waits for Redis or PostgreSQL.
class ResponseCache {
public:
    // Connects in the background.
    ResponseCache(const RedisAddress& address, const std::string& dsn, int niceness);

    void find(Lookup lookup) { m_reader.find(std::move(lookup)); }
    void countBypass() { ++m_counters.bypassed; }
    // Caches the operation's response soon, if the database has committed one.
    void remember(EntryKey key, Uuid operationId);
    // For shutdown: waiting and later lookups go to the database.
    void hold();

    void updateSeries(metrics::Registry& registry) const;

private:
    CacheCounters m_counters;
    GenerationWatch m_generation;
    CacheWriter m_writer;
    CacheReader m_reader; // destroyed first, because its callbacks may call remember()
};

} // namespace tekil::cache

#include "core/payments/cache/response_cache.h"

namespace tekil::cache {

ResponseCache::ResponseCache(const RedisAddress& address, const std::string& dsn, int niceness)
    : m_writer(address, dsn, m_generation, m_counters, niceness), m_reader(address, m_generation, m_counters, niceness)
{
}

void ResponseCache::remember(EntryKey key, Uuid operationId)
{
    if (m_reader.isRedisUp())
        m_writer.add(std::move(key), operationId);
}

void ResponseCache::hold()
{
    m_reader.hold();
    m_writer.hold();
}

void ResponseCache::updateSeries(metrics::Registry& registry) const
{
    registry.set({"tekil_cache_up", "Whether Redis responds in time and the cache's namespace is confirmed."},
                 m_reader.isRedisUp() && m_generation.current() ? 1 : 0);
    registry.set({"tekil_cache_hits_total", "Payment requests replayed from the cache."}, m_counters.hits);
    registry.set({"tekil_cache_misses_total", "Cache lookups that found no usable entry."}, m_counters.misses);
    registry.set({"tekil_cache_bypassed_total", "Payment requests that went to the database without a cache result."},
                 m_counters.bypassed);
    registry.set({"tekil_cache_corrupt_total", "Cache entries with an invalid signature."}, m_counters.corrupt);
    registry.set({"tekil_cache_errors_total", "Failed or timed-out Redis connections and batches."}, m_counters.errors);
    registry.set({"tekil_cache_writes_total", "Responses written to the cache."}, m_counters.writes);
}

} // namespace tekil::cache

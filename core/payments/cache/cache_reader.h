// Looks entries up in batches on its own thread. While Redis is slow or down, lookups bypass it and it is probed.
#pragma once

#include "core/payments/cache/cache_counters.h"
#include "core/payments/cache/entry.h"
#include "core/payments/cache/generation.h"
#include "core/payments/cache/redis_connection.h"

#include <condition_variable>
#include <deque>
#include <functional>
#include <thread>

namespace tekil::cache {

struct Lookup {
    EntryKey key;
    RequestHash hash;
    // Called exactly once: with an authentic, unexpired entry of the same hash, or with nothing.
    std::function<void(std::optional<Entry>)> onResult;
};

class CacheReader {
public:
    CacheReader(RedisAddress address, const GenerationWatch& generation, CacheCounters& counters, int niceness);
    ~CacheReader();

    // From any thread. A lookup that bypasses Redis gets its result before this returns.
    void find(Lookup lookup);
    bool isRedisUp() const { return m_redisUp; }
    // Waiting and later lookups bypass Redis. Returns at once.
    void hold();

private:
    void run();
    std::vector<Lookup> takeBatch(std::size_t limit);
    Result<void> probe();
    Result<void> fetch(std::vector<Lookup>& batch);
    void resolve(Lookup& lookup, const std::string& name, const std::optional<std::string>& value, std::int64_t nowUs);
    void bypass(std::span<Lookup> lookups);
    void noteHealth(const Result<void>& outcome);

    const GenerationWatch& m_generation;
    CacheCounters& m_counters;
    const int m_niceness;
    RedisConnection m_redis;
    bool m_outageLogged = false;
    std::mutex m_mutex; // guards the queue and changes of the flags
    std::condition_variable m_changed;
    std::deque<Lookup> m_queue;
    std::atomic<bool> m_redisUp = false;
    std::atomic<bool> m_held = false;
    std::thread m_thread;
};

} // namespace tekil::cache

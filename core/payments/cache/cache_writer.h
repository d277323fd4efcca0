// Copies final responses from PostgreSQL to Redis, and keeps the generation confirmed. It reads each record on its own
// connection, so it can cache only what has been committed.
#pragma once

#include "core/jobs/database_task.h"
#include "core/payments/cache/cache_counters.h"
#include "core/payments/cache/entry.h"
#include "core/payments/cache/generation.h"
#include "core/payments/cache/redis_connection.h"

#include <deque>

namespace tekil::cache {

class CacheWriter {
public:
    CacheWriter(RedisAddress address, const std::string& dsn, GenerationWatch& generation, CacheCounters& counters,
                int niceness);

    // From any thread. Dropped if the queue is full or the write fails; the next database replay adds it again.
    void add(EntryKey key, Uuid operationId);
    void hold() { m_task.hold(); }

private:
    struct Pending {
        EntryKey key;
        Uuid operationId;
    };

    Result<jobs::NextRun> step(db::Connection& connection);
    std::vector<Pending> takeBatch();
    static Result<std::vector<RedisCommand>> commandsFor(db::Connection& connection, const Generation& generation,
                                                         const std::vector<Pending>& batch);
    void write(const std::vector<RedisCommand>& commands);

    GenerationWatch& m_generation;
    CacheCounters& m_counters;
    RedisConnection m_redis;
    std::string m_lastFailure;
    std::mutex m_mutex; // guards the queue
    std::deque<Pending> m_queue;
    jobs::DatabaseTask m_task; // last, because its thread uses the other members
};

} // namespace tekil::cache

#include "core/payments/cache/cache_reader.h"

#include <pthread.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <unistd.h>

namespace tekil::cache {

namespace {

constexpr std::chrono::milliseconds kTimeout{50};
constexpr std::chrono::milliseconds kProbePeriod{1'000};
constexpr std::size_t kMaxBatch = 512;
constexpr std::size_t kMaxWaiting = 2 * kMaxBatch; // so a lookup waits for at most three round trips

} // namespace

CacheReader::CacheReader(RedisAddress address, const GenerationWatch& generation, CacheCounters& counters, int niceness)
    : m_generation(generation), m_counters(counters), m_niceness(niceness), m_redis(std::move(address)),
      m_thread([this] { run(); })
{
}

CacheReader::~CacheReader()
{
    hold();
    m_thread.join();
}

void CacheReader::find(Lookup lookup)
{
    std::unique_lock lock(m_mutex);
    if (!m_redisUp || m_held || m_queue.size() >= kMaxWaiting) {
        lock.unlock();
        bypass({&lookup, 1});
        return;
    }
    m_queue.push_back(std::move(lookup));
    lock.unlock();
    m_changed.notify_one();
}

void CacheReader::hold()
{
    std::unique_lock lock(m_mutex);
    m_held = true;
    auto waiting = takeBatch(kMaxWaiting);
    lock.unlock();
    m_changed.notify_one();
    bypass(waiting);
}

void CacheReader::run()
{
    pthread_setname_np(pthread_self(), "cache lookup");
    if (m_niceness != 0)
        setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), m_niceness);
    std::vector<Lookup> batch;
    while (!m_held) {
        noteHealth(batch.empty() ? probe() : fetch(batch));
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, kProbePeriod, [this] { return m_held || !m_queue.empty(); });
        batch = takeBatch(kMaxBatch);
    }
    bypass(batch);
}

// The caller holds the mutex.
std::vector<Lookup> CacheReader::takeBatch(std::size_t limit)
{
    const auto end = m_queue.begin() + static_cast<std::ptrdiff_t>(std::min(limit, m_queue.size()));
    std::vector<Lookup> batch(std::make_move_iterator(m_queue.begin()), std::make_move_iterator(end));
    m_queue.erase(m_queue.begin(), end);
    return batch;
}

// Only a reader that is marked as down connects, so no lookup waits for a connection. The probe is the lookup's own
// command, so that it fails if an ACL forbids that.
Result<void> CacheReader::probe()
{
    if (!m_redisUp)
        if (auto connected = m_redis.connect(); !connected)
            return connected;
    const auto reply = m_redis.run(std::array{RedisCommand{"MGET", "tekil:probe"}}, kTimeout);
    return reply ? Result<void>() : reply.error();
}

Result<void> CacheReader::fetch(std::vector<Lookup>& batch)
{
    const auto generation = m_generation.current();
    if (!generation) {
        bypass(batch);
        return {};
    }
    RedisCommand command{"MGET"};
    for (const Lookup& lookup : batch)
        command.push_back(entryName(generation->name, lookup.key));
    const auto values = m_redis.run({&command, 1}, kTimeout);
    if (!values || values->size() != batch.size()) {
        bypass(batch);
        return values ? Error{ErrorCode::IoFailed, "Redis: unexpected reply to MGET"} : values.error();
    }
    for (std::size_t i = 0; i < batch.size(); ++i)
        resolve(batch[i], command[i + 1], (*values)[i], generation->nowUs());
    return {};
}

void CacheReader::resolve(Lookup& lookup, const std::string& name, const std::optional<std::string>& value,
                          std::int64_t nowUs)
{
    auto entry = value ? openEntry(*value, name, lookup.key.apiKey) : std::nullopt;
    if (value && !entry)
        ++m_counters.corrupt;
    if (entry && (entry->hash != lookup.hash || entry->expiresAtUs <= nowUs))
        entry.reset();
    ++(entry ? m_counters.hits : m_counters.misses);
    lookup.onResult(std::move(entry));
}

void CacheReader::bypass(std::span<Lookup> lookups)
{
    for (Lookup& lookup : lookups) {
        ++m_counters.bypassed;
        lookup.onResult(std::nullopt);
    }
}

void CacheReader::noteHealth(const Result<void>& outcome)
{
    std::unique_lock lock(m_mutex);
    m_redisUp = outcome.ok();
    auto waiting = takeBatch(outcome ? 0 : kMaxWaiting);
    lock.unlock();
    bypass(waiting);
    if (!outcome)
        ++m_counters.errors;
    if (!outcome && !m_outageLogged)
        spdlog::warn("the response cache is bypassed until it responds: {}", outcome.error().detail);
    else if (outcome && m_outageLogged)
        spdlog::info("the response cache is in use again");
    m_outageLogged = !outcome;
}

} // namespace tekil::cache

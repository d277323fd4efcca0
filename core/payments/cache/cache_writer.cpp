#include "core/payments/cache/cache_writer.h"

#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::cache {

namespace {

using namespace std::chrono_literals;

constexpr auto kGatherTime = 20ms;
constexpr auto kConfirmPeriod = 500ms;
constexpr auto kTimeout = 250ms;
constexpr std::chrono::milliseconds kLongestLife = 1h; // retries come early, and this bounds Redis's memory
constexpr std::size_t kMaxBatch = 512;
constexpr std::size_t kMaxWaiting = 8'192;

Entry entryOf(const db::Rows& rows, int row, Uuid operationId)
{
    Entry entry{.hash = {.version = static_cast<std::int16_t>(rows.int64(row, 1))},
                .operationId = operationId,
                .status = static_cast<std::int16_t>(rows.int64(row, 3)),
                .expiresAtUs = rows.int64(row, 5),
                .body = std::string(rows.text(row, 4))};
    const std::string digest = rows.bytes(row, 2);
    TEKIL_CHECK(digest.size() == entry.hash.digest.size());
    std::ranges::copy(digest, entry.hash.digest.begin());
    return entry;
}

} // namespace

CacheWriter::CacheWriter(RedisAddress address, const std::string& dsn, GenerationWatch& generation,
                         CacheCounters& counters, int niceness)
    : m_generation(generation), m_counters(counters), m_redis(std::move(address)),
      m_task({.name = "cache write", .period = kConfirmPeriod, .dsn = dsn, .niceness = niceness},
             std::bind_front(&CacheWriter::step, this))
{
    m_task.start();
}

void CacheWriter::add(EntryKey key, Uuid operationId)
{
    const std::lock_guard lock(m_mutex);
    if (m_queue.size() < kMaxWaiting)
        m_queue.push_back({std::move(key), operationId});
}

Result<jobs::NextRun> CacheWriter::step(db::Connection& connection)
{
    const std::vector<Pending> batch = takeBatch();
    if (const auto known = m_generation.current(); batch.empty() && known && known->age() < kConfirmPeriod)
        return jobs::NextRun(kGatherTime);
    // On the connection that reads the records, so that they are filed under the server that holds them.
    const auto generation = m_generation.confirm(connection);
    if (!generation)
        return generation.error();
    if (!batch.empty()) {
        const auto commands = commandsFor(connection, *generation, batch);
        if (!commands)
            return commands.error();
        write(*commands);
    }
    return jobs::NextRun(batch.size() == kMaxBatch ? 0ms : kGatherTime);
}

std::vector<CacheWriter::Pending> CacheWriter::takeBatch()
{
    const std::lock_guard lock(m_mutex);
    const auto end = m_queue.begin() + static_cast<std::ptrdiff_t>(std::min(kMaxBatch, m_queue.size()));
    std::vector<Pending> batch(std::make_move_iterator(m_queue.begin()), std::make_move_iterator(end));
    m_queue.erase(m_queue.begin(), end);
    return batch;
}

Result<std::vector<RedisCommand>> CacheWriter::commandsFor(db::Connection& connection, const Generation& generation,
                                                           const std::vector<Pending>& batch)
{
    std::vector<Uuid> ids;
    for (const Pending& pending : batch)
        ids.push_back(pending.operationId);
    const auto rows = connection.run(sql::cache::finalResponses, db::Params().add(ids), db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::vector<RedisCommand> commands;
    for (int row = 0; row < rows->count(); ++row) {
        const Pending& pending = batch[static_cast<std::size_t>(rows->int64(row, 0) - 1)];
        const Entry entry = entryOf(*rows, row, pending.operationId);
        const std::int64_t lifeMs = std::min((entry.expiresAtUs - generation.nowUs()) / 1'000, kLongestLife.count());
        if (lifeMs <= 0)
            continue;
        const std::string name = entryName(generation.name, pending.key);
        commands.push_back({"SET", name, sealEntry(entry, name, pending.key.apiKey), "PX", std::to_string(lifeMs)});
    }
    return commands;
}

void CacheWriter::write(const std::vector<RedisCommand>& commands)
{
    const auto connected = m_redis.connect();
    const auto written = connected ? m_redis.run(commands, kTimeout) : connected.error();
    if (written) {
        m_counters.writes += std::ssize(commands);
        m_lastFailure.clear();
        return;
    }
    ++m_counters.errors;
    if (std::exchange(m_lastFailure, written.error().detail) != written.error().detail)
        spdlog::warn("cannot write to the response cache: {}", written.error().detail);
}

} // namespace tekil::cache

#include "core/metrics/sampler.h"

#include "core/base/log.h"
#include "core/db/preflight.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::metrics {

namespace {

constexpr std::int64_t kSecondUs = 1'000'000;
constexpr std::size_t kSubjectsPerSecond = 20;

db::ConnectionSettings connectionSettings()
{
    // Plans are cached while tables are still small, so they must use indexes whatever the statistics say.
    return {
        .applicationName = "tekil metrics",
        .connectTimeoutSeconds = 3,
        .statementTimeoutMs = 3'000,
        .lockTimeoutMs = 300,
        .extra = {{"plan_cache_mode", "force_generic_plan"}, {"enable_seqscan", "off"}, {"enable_bitmapscan", "off"}},
        .preflight = db::checkEngineConnection};
}

std::optional<std::string> cumulativeArray(const Histogram& histogram)
{
    std::string text;
    std::uint64_t total = 0;
    for (const std::uint32_t count : histogram) {
        total += count;
        text += text.empty() ? '{' : ',';
        text += std::to_string(total);
    }
    return total == 0 ? std::nullopt : std::optional(text + '}');
}

// The arrays of metrics.record_traffic.
class TrafficRows {
public:
    explicit TrafficRows(const TrafficSeconds& seconds)
    {
        for (const auto& [second, traffic] : seconds) {
            add(second, "all", 0, traffic.all);
            addBusiest(second, "merchant", traffic.merchants);
            addBusiest(second, "provider", traffic.providers);
        }
    }

    db::Params params() const
    {
        db::Params params;
        params.add(m_seconds).add(m_scopes).add(m_subjects).add(m_accepted).add(m_requests).add(m_duplicates);
        params.add(m_conflicts).add(m_latencies);
        return params;
    }

private:
    void add(std::int64_t second, std::string_view scope, std::int64_t subject, const TrafficCounts& counts)
    {
        m_seconds.push_back(second);
        m_scopes.push_back(scope);
        m_subjects.push_back(subject);
        m_accepted.push_back(counts.accepted);
        m_requests.push_back(counts.requests);
        m_duplicates.push_back(counts.duplicates);
        m_conflicts.push_back(counts.conflicts);
        m_latencies.push_back(cumulativeArray(counts.latency));
    }

    void addBusiest(std::int64_t second, std::string_view scope, const TrafficSecond::BySubject& subjects)
    {
        std::vector<std::pair<std::int64_t, std::int64_t>> ranked; // traffic, subject
        for (const auto& [subject, counts] : subjects)
            ranked.emplace_back(counts.requests + counts.accepted, subject);
        std::ranges::sort(ranked, std::greater());
        ranked.resize(std::min(ranked.size(), kSubjectsPerSecond));
        for (const auto& [traffic, subject] : ranked)
            add(second, scope, subject, subjects.at(subject));
    }

    std::vector<std::int64_t> m_seconds, m_subjects, m_accepted, m_requests, m_duplicates, m_conflicts;
    std::vector<std::string_view> m_scopes;
    std::vector<std::optional<std::string>> m_latencies;
};

// The arrays of metrics.record_refusals.
db::Params refusalParams(const RefusalBatch& batch)
{
    std::vector<std::int64_t> seconds, merchants, counts, keyMerchants, statuses, times, moments;
    std::vector<std::string_view> causes, keys, keyCauses, details;
    for (const auto& [name, count] : batch.counts) {
        const auto& [second, cause, merchant] = name;
        seconds.push_back(second);
        causes.push_back(cause);
        merchants.push_back(merchant);
        counts.push_back(count);
    }
    for (const auto& [name, request] : batch.requests) {
        const auto& [merchant, key, cause] = name;
        keyMerchants.push_back(merchant);
        keys.push_back(key);
        keyCauses.push_back(cause);
        statuses.push_back(request.httpStatus);
        details.push_back(request.detail);
        times.push_back(request.times);
        moments.push_back(request.firstUs);
    }
    db::Params params;
    params.add(seconds).add(causes).add(merchants).add(counts);
    params.add(keyMerchants).add(keys).add(keyCauses).add(statuses).add(details).add(times).add(moments);
    std::vector<std::int64_t> providers, providerCounts, providerMoments;
    std::vector<std::string_view> providerCauses;
    for (const auto& [id, provider] : batch.providers) {
        providers.push_back(id);
        providerCauses.push_back(provider.cause);
        providerCounts.push_back(provider.requests);
        providerMoments.push_back(provider.lastUs);
    }
    params.add(providers).add(providerCauses).add(providerCounts).add(providerMoments);
    return params;
}

} // namespace

Sampler::Sampler(Recorder& recorder, Options options)
    : m_recorder(recorder), m_options(std::move(options)), m_connection(m_options.dsn, connectionSettings()),
      m_task({.name = "metrics", .niceness = m_options.niceness, .interrupt = [this] { m_connection.shutDown(); }},
             [this] { return sample(); })
{
}

void Sampler::start()
{
    if (const auto sampled = step(); !sampled)
        spdlog::warn("cannot take the first metric sample: {}", sampled.error().detail);
    m_task.start();
}

void Sampler::stop(bool flush)
{
    m_task.stop();
    if (!flush)
        return;
    if (const auto stored = storeTraffic(m_recorder.nowUs() / kSecondUs + 1); !stored)
        spdlog::debug("cannot store the last metric sample: {}", stored.error().detail);
    if (const auto stored = storeRefusals(); !stored)
        spdlog::debug("cannot store the last refusals: {}", stored.error().detail);
}

// Each part is its own transaction and runs even if an earlier one failed: a locked table must not hide the lock
// waits that it causes, or their alarm.
Result<void> Sampler::sample()
{
    if (m_options.followsDatabaseClock)
        if (auto synchronized = synchronizeClock(); !synchronized)
            return synchronized;
    Result<void> outcome = storeTraffic(m_recorder.nowUs() / kSecondUs);
    const auto keepFirstError = [&outcome](const Result<void>& part) {
        if (outcome)
            outcome = part;
    };
    keepFirstError(storeRefusals());
    keepFirstError(storeClockOffset());
    if (m_options.monitorsDatabase) {
        keepFirstError(runTask(sql::metrics::sampleTransactions));
        keepFirstError(runTask(sql::metrics::sampleSizes));
        keepFirstError(runTask(sql::metrics::sampleGauges));
        keepFirstError(evaluateAlarms(sql::metrics::evaluateThresholds));
        keepFirstError(evaluateAlarms(sql::metrics::evaluateConditions));
        keepFirstError(exportDatabaseSeries());
    }
    keepFirstError(runTask(sql::metrics::rollUp));
    return outcome;
}

// The database read its clock between our two readings; only a difference beyond that is certain.
Result<void> Sampler::synchronizeClock()
{
    const std::int64_t beforeUs = m_recorder.nowUs();
    const auto rows = m_connection.run(sql::metrics::clock, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    const std::int64_t databaseUs = rows->int64(0, 0);
    m_recorder.adjustClock(databaseUs - std::clamp(databaseUs, beforeUs, std::max(beforeUs, m_recorder.nowUs())));
    return {};
}

// An offset is stored at every sample, because the engine's row may be written later, or again after a failover.
Result<void> Sampler::storeClockOffset()
{
    const std::int64_t aheadUs = m_recorder.clockAheadUs();
    m_recorder.registry().set({"tekil_clock_offset_seconds", "The engine's clock minus the database's."}, aheadUs,
                              kSecondUs);
    const std::int64_t seconds = std::chrono::round<std::chrono::seconds>(std::chrono::microseconds(aheadUs)).count();
    if (seconds == 0 && m_storedOffsetSeconds == 0)
        return {};
    const auto stored = m_connection.run(sql::metrics::recordClockOffset,
                                         db::Params().add(m_options.instance).add(seconds));
    if (!stored)
        return stored.error();
    m_storedOffsetSeconds = seconds;
    return {};
}

Result<void> Sampler::storeTraffic(std::int64_t untilSecond)
{
    m_unstored.merge(m_recorder.take(untilSecond));
    m_unstored.erase(m_unstored.begin(), m_unstored.lower_bound(untilSecond - Recorder::kBufferedSeconds));
    if (m_unstored.empty())
        return {};
    const auto stored = m_connection.run(sql::metrics::recordTraffic, TrafficRows(m_unstored).params());
    // Counts are added, so repeating a commit that is in doubt could double them.
    if (stored || stored.error().code == ErrorCode::CommitInDoubt)
        m_unstored.clear();
    return stored ? Result<void>() : stored.error();
}

// While a batch cannot be stored, the next one waits in the recorder, which bounds it.
Result<void> Sampler::storeRefusals()
{
    const auto hasNone = [this] { return m_unstoredRefusals.counts.empty() && m_unstoredRefusals.providers.empty(); };
    if (hasNone())
        m_unstoredRefusals = m_recorder.takeRefusals();
    if (hasNone())
        return {};
    const auto stored = m_connection.run(sql::metrics::recordRefusals, refusalParams(m_unstoredRefusals));
    if (stored || stored.error().code == ErrorCode::CommitInDoubt
        || stored.error().code == ErrorCode::ConstraintViolated)
        m_unstoredRefusals = {};
    return stored ? Result<void>() : stored.error();
}

db::Params Sampler::moment() const
{
    return db::Params().add(rfc3339(m_recorder.nowUs()));
}

Result<void> Sampler::runTask(const sql::Statement& statement)
{
    const auto done = m_connection.run(statement, moment());
    return done ? Result<void>() : done.error();
}

Result<void> Sampler::evaluateAlarms(const sql::Statement& statement)
{
    const auto changes = m_connection.run(statement, moment());
    if (!changes)
        return changes.error();
    for (int row = 0; row < changes->count(); ++row) {
        const std::string_view change = changes->text(row, 0), name = changes->text(row, 1);
        logging::write(change == "raised" ? logging::Level::Warning : logging::Level::Info,
                       fmt::format("alarm {}: {} (priority {})", change, name, changes->int64(row, 2)),
                       {.alarm = name, .subject = changes->text(row, 3)});
    }
    if (changes->count() == 0)
        return {};
    const auto notified = m_connection.run(sql::engine::doorbell, {}, db::Mode::Reads);
    return notified ? Result<void>() : notified.error();
}

Result<void> Sampler::exportDatabaseSeries()
{
    const auto rows = m_connection.run(sql::metrics::databaseSeries, moment(), db::Mode::Reads);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        Series series{std::string(rows->text(row, 0)), std::string(rows->text(row, 1))};
        if (!rows->isNull(row, 2))
            series.labels.emplace(rows->text(row, 2), rows->text(row, 3));
        m_recorder.registry().set(series, rows->int64(row, 4), rows->int64(row, 5));
    }
    return {};
}

} // namespace tekil::metrics

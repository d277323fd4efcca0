// Counts one engine's traffic. Each event is filed under the second in which it happens, so a late sampler cannot
// inflate a peak. Thread-safe.
#pragma once

#include "core/base/clock.h"
#include "core/metrics/histogram.h"
#include "core/metrics/refusals.h"
#include "core/metrics/registry.h"

#include <atomic>
#include <functional>
#include <mutex>
#include <unordered_map>

namespace tekil::metrics {

struct TrafficCounts {
    std::int64_t accepted = 0, requests = 0, duplicates = 0, conflicts = 0;
    Histogram latency{};
};

struct TrafficSecond {
    using BySubject = std::unordered_map<std::int64_t, TrafficCounts>;
    TrafficCounts all;
    BySubject merchants, providers;
};
using TrafficSeconds = std::map<std::int64_t, TrafficSecond>; // by Unix second

class Recorder {
public:
    // Unstored seconds are dropped after this long, which bounds memory while the database is down.
    static constexpr std::int64_t kBufferedSeconds = 300;

    explicit Recorder(std::function<std::int64_t()> clockUs = wallClockUs);

    void claimed(std::int64_t merchantId, bool keyExisted);
    void conflicted(std::int64_t merchantId);
    void accepted(std::int64_t merchantId, std::int64_t providerId);
    // merchantId is 0 for a request that was not authenticated.
    void responded(std::int64_t merchantId, std::chrono::nanoseconds duration);
    void providerResponded(std::int64_t providerId, const std::string& name, std::chrono::nanoseconds duration);
    void refused(const Refusal& refusal);
    void providerVerdict(std::int64_t providerId, ProviderVerdict verdict)
    {
        m_refusals.addVerdict(providerId, verdict, nowUs());
    }

    RefusalBatch takeRefusals() { return m_refusals.take(); }
    // Removes and returns the seconds before `untilSecond`. Idle seconds are included, so that they are not gaps.
    TrafficSeconds take(std::int64_t untilSecond);

    std::int64_t nowUs() const { return m_clockUs() + m_offsetUs; }
    void adjustClock(std::int64_t byUs) { m_offsetUs += byUs; }
    std::int64_t clockAheadUs() const { return -m_offsetUs; } // of the database's
    Registry& registry() { return m_registry; }

private:
    TrafficSecond& currentSecond();

    const std::function<std::int64_t()> m_clockUs;
    std::atomic<std::int64_t> m_offsetUs = 0;
    Registry m_registry;
    Refusals m_refusals;
    std::mutex m_mutex;
    TrafficSeconds m_seconds;
    std::int64_t m_takenUntil = 0;
};

} // namespace tekil::metrics

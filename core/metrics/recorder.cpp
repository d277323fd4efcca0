#include "core/metrics/recorder.h"

#include <algorithm>

namespace tekil::metrics {

namespace {

// After a longer pause between samples the process may have been suspended, so its empty seconds stay gaps.
constexpr std::int64_t kLongestPauseSeconds = 5;

std::size_t bucketOf(std::chrono::nanoseconds duration)
{
    const std::int64_t us = std::chrono::ceil<std::chrono::microseconds>(duration).count();
    return static_cast<std::size_t>(std::ranges::lower_bound(kLatencyBoundsUs, us) - kLatencyBoundsUs.begin());
}

} // namespace

Recorder::Recorder(std::function<std::int64_t()> clockUs) : m_clockUs(std::move(clockUs)) {}

TrafficSecond& Recorder::currentSecond()
{
    if (std::ssize(m_seconds) > kBufferedSeconds)
        m_seconds.erase(m_seconds.begin());
    return m_seconds[nowUs() / 1'000'000];
}

void Recorder::claimed(std::int64_t merchantId, bool keyExisted)
{
    m_registry.countClaim(keyExisted);
    const std::lock_guard lock(m_mutex);
    TrafficSecond& second = currentSecond();
    for (TrafficCounts* counts : {&second.all, &second.merchants[merchantId]}) {
        ++counts->requests;
        counts->duplicates += keyExisted ? 1 : 0;
    }
}

void Recorder::conflicted(std::int64_t merchantId)
{
    m_registry.countConflict();
    const std::lock_guard lock(m_mutex);
    TrafficSecond& second = currentSecond();
    ++second.all.conflicts;
    ++second.merchants[merchantId].conflicts;
}

void Recorder::accepted(std::int64_t merchantId, std::int64_t providerId)
{
    m_registry.countAccepted();
    const std::lock_guard lock(m_mutex);
    TrafficSecond& second = currentSecond();
    ++second.all.accepted;
    ++second.merchants[merchantId].accepted;
    ++second.providers[providerId].accepted;
}

void Recorder::responded(std::int64_t merchantId, std::chrono::nanoseconds duration)
{
    m_registry.observeRequest(duration);
    const std::size_t bucket = bucketOf(duration);
    const std::lock_guard lock(m_mutex);
    TrafficSecond& second = currentSecond();
    ++second.all.latency[bucket];
    if (merchantId != 0)
        ++second.merchants[merchantId].latency[bucket];
}

void Recorder::providerResponded(std::int64_t providerId, const std::string& name, std::chrono::nanoseconds duration)
{
    m_registry.observeProvider(name, duration);
    const std::lock_guard lock(m_mutex);
    ++currentSecond().providers[providerId].latency[bucketOf(duration)];
}

void Recorder::refused(const Refusal& refusal)
{
    m_registry.countRefusal(std::string(refusal.cause), std::string(refusal.merchant));
    m_refusals.add(refusal, nowUs());
}

TrafficSeconds Recorder::take(std::int64_t untilSecond)
{
    TrafficSeconds taken;
    const std::lock_guard lock(m_mutex);
    while (!m_seconds.empty() && m_seconds.begin()->first < untilSecond)
        taken.insert(m_seconds.extract(m_seconds.begin()));
    if (untilSecond - m_takenUntil <= kLongestPauseSeconds)
        for (std::int64_t second = m_takenUntil; second < untilSecond; ++second)
            taken.try_emplace(second);
    m_takenUntil = untilSecond;
    return taken;
}

} // namespace tekil::metrics

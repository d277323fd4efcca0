#include "core/providers/circuit_breaker.h"

#include <algorithm>

namespace tekil::providers {

namespace {

using namespace std::chrono_literals;

std::int64_t sliceOf(CircuitBreaker::Time now, const BreakerRules& rules, std::int64_t buckets)
{
    const CircuitBreaker::Time slice = rules.window / buckets;
    return now / std::max<CircuitBreaker::Time>(slice, 1ms);
}

} // namespace

BreakerState CircuitBreaker::state(Time now) const
{
    if (!m_openUntil)
        return BreakerState::Closed;
    return now < *m_openUntil ? BreakerState::Open : BreakerState::HalfOpen;
}

bool CircuitBreaker::probing(Time now) const
{
    return m_probeBegan && now - *m_probeBegan < m_rules.probeLimit;
}

bool CircuitBreaker::mayAccept(Time now) const
{
    switch (state(now)) {
    case BreakerState::Closed: return true;
    case BreakerState::Open: return false;
    case BreakerState::HalfOpen: return !probing(now);
    }
    return false;
}

bool CircuitBreaker::admit(Time now)
{
    const bool may = mayAccept(now);
    if (may && m_openUntil)
        m_probeBegan = now;
    return may;
}

CircuitBreaker::Time CircuitBreaker::opensIn(Time now) const
{
    switch (state(now)) {
    case BreakerState::Closed: return 0ns;
    case BreakerState::Open: return *m_openUntil - now;
    case BreakerState::HalfOpen: return probing(now) ? m_rules.probeLimit - (now - *m_probeBegan) : 0ns;
    }
    return 0ns;
}

CircuitBreaker::Bucket& CircuitBreaker::bucket(Time now)
{
    const std::int64_t slice = sliceOf(now, m_rules, kBuckets);
    Bucket& found = m_buckets[static_cast<std::size_t>(slice % kBuckets)];
    if (found.slice != slice)
        found = {.slice = slice};
    return found;
}

bool CircuitBreaker::isFirstFailureOf(Uuid operation)
{
    constexpr std::size_t kRemembered = 256;
    if (std::ranges::find(m_failedOperations, operation) != m_failedOperations.end())
        return false;
    if (m_failedOperations.size() == kRemembered)
        m_failedOperations.pop_front();
    m_failedOperations.push_back(operation);
    return true;
}

bool CircuitBreaker::isBad(Time now) const
{
    const std::int64_t slice = sliceOf(now, m_rules, kBuckets);
    std::int64_t calls = 0, failures = 0;
    for (const Bucket& each : m_buckets)
        if (each.slice > slice - kBuckets && each.slice <= slice) {
            calls += each.calls;
            failures += each.failures;
        }
    if (calls < m_rules.minCalls)
        return m_failuresInARow >= m_rules.failuresInARow;
    return failures * 100 >= calls * m_rules.percent;
}

void CircuitBreaker::open(Time now, BreakerCause cause)
{
    m_cause = cause;
    m_openFor = std::min(m_openFor > 0ms ? m_openFor * 2 : m_rules.openFor, m_rules.longestOpen);
    m_openUntil = now + m_openFor;
    m_probeBegan.reset();
}

void CircuitBreaker::answered(Time now, const CallPurpose& purpose)
{
    const bool showsRecovery = !purpose.isInquiry || !m_areRequestsFailing;
    if (showsRecovery)
        ++bucket(now).calls;
    if (state(now) == BreakerState::Open) // the call was sent before it opened, and proves little
        return;
    if (showsRecovery) {
        m_failuresInARow = 0;
        m_areRequestsFailing = false;
        m_openFor = 0ms;
    }
    if (state(now) == BreakerState::HalfOpen) {
        m_openUntil.reset();
        m_probeBegan.reset();
        m_buckets.fill({});
    }
}

void CircuitBreaker::trip(Time now, BreakerCause cause, std::optional<std::chrono::seconds> retryAfter)
{
    const Time pausedUntil = m_openUntil.value_or(now);
    if (state(now) != BreakerState::Open)
        open(now, cause);
    if (retryAfter)
        m_openUntil = std::max<Time>(pausedUntil, now + std::max(*retryAfter, 1s));
}

void CircuitBreaker::failed(Time now, const CallPurpose& purpose, CallFailure failure)
{
    if (!purpose.operation || isFirstFailureOf(*purpose.operation)) {
        Bucket& present = bucket(now);
        ++present.calls;
        ++present.failures;
        m_failuresInARow += purpose.operation ? 1 : 0;
    }
    if (failure == CallFailure::ServerError && !purpose.isInquiry)
        m_areRequestsFailing = true;
    const bool isProbe = state(now) == BreakerState::HalfOpen && m_probeBegan;
    if (isProbe || (!m_openUntil && isBad(now)))
        open(now, failure == CallFailure::Forbidden ? BreakerCause::Unauthorized : BreakerCause::Unreachable);
}

} // namespace tekil::providers

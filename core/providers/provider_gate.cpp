#include "core/providers/provider_gate.h"

#include "core/base/clock.h"
#include "core/providers/backoff_rules.h"

#include <algorithm>
#include <utility>

namespace tekil::providers {

namespace {

constexpr int kSmoothing = 8; // a new time counts for an eighth
constexpr std::chrono::seconds kLongestTurnWait{10}; // a client's default wait

} // namespace

void ProviderGate::setRules(const BreakerRules& rules, std::size_t maxAsking, const Rates& rates)
{
    const std::lock_guard lock(m_mutex);
    m_breaker.setRules(rules);
    m_rules = rules;
    m_maxAsking = maxAsking;
    m_rate.setRates(rates);
}

BreakerState ProviderGate::state() const
{
    const std::lock_guard lock(m_mutex);
    return m_breaker.state(bootTime());
}

bool ProviderGate::mayAccept() const
{
    const std::lock_guard lock(m_mutex);
    const auto now = bootTime();
    return m_breaker.mayAccept(now) && m_rate.wait(now) <= kLongestTurnWait;
}

bool ProviderGate::admit()
{
    const std::lock_guard lock(m_mutex);
    return m_breaker.admit(bootTime());
}

std::chrono::nanoseconds ProviderGate::opensIn() const
{
    const std::lock_guard lock(m_mutex);
    const auto now = bootTime();
    return std::max(m_breaker.opensIn(now), m_rate.wait(now) - kLongestTurnWait);
}

std::optional<std::chrono::nanoseconds> ProviderGate::takeTurn()
{
    const std::lock_guard lock(m_mutex);
    const auto now = bootTime();
    return m_rate.wait(now) <= kLongestTurnWait ? std::optional(m_rate.take(now)) : std::nullopt;
}

BreakerCause ProviderGate::cause() const
{
    const std::lock_guard lock(m_mutex);
    return m_breaker.cause();
}

bool ProviderGate::ended(const CallPurpose& purpose, const ChargeOutcome& outcome, std::chrono::nanoseconds took,
                         std::string_view endpoint)
{
    const std::lock_guard lock(m_mutex);
    m_usual = m_measured ? m_usual + (took - m_usual) / kSmoothing : took;
    m_measured = true;
    const auto now = bootTime();
    const bool wasOpen = m_breaker.state(now) == BreakerState::Open;
    if (!endpoint.empty() && outcome.backoff == BreakerCause::RateLimited) {
        m_throttled.try_emplace(std::string(endpoint), m_rules)
            .first->second.trip(now, BreakerCause::RateLimited, outcome.retryAfter);
        m_breaker.answered(now, purpose);
        return false;
    }
    if (const auto throttled = m_throttled.find(endpoint); throttled != m_throttled.end())
        throttled->second.answered(now);
    if (const auto cause = backoffCause(outcome))
        m_breaker.trip(now, *cause, outcome.retryAfter);
    else if (outcome.httpStatus == 403 && outcome.proof != Proof::Refused) // may concern one payment, so it only counts
        m_breaker.failed(now, {}, CallFailure::Forbidden);
    else if (outcome.unreached)
        m_breaker.failed(now, purpose, CallFailure::NoResponse);
    else if (outcome.httpStatus >= 500)
        m_breaker.failed(now, purpose, CallFailure::ServerError);
    else
        m_breaker.answered(now, purpose);
    return !wasOpen && m_breaker.state(now) == BreakerState::Open;
}

std::map<std::string, std::chrono::nanoseconds, std::less<>> ProviderGate::pauses() const
{
    const std::lock_guard lock(m_mutex);
    std::map<std::string, std::chrono::nanoseconds, std::less<>> paused;
    for (const auto& [endpoint, breaker] : m_throttled)
        if (const auto left = breaker.opensIn(bootTime()); left.count() > 0)
            paused.emplace(endpoint, left);
    return paused;
}

bool ProviderGate::unreached(Uuid operation)
{
    const std::lock_guard lock(m_mutex);
    const auto now = bootTime();
    const bool wasOpen = m_breaker.state(now) == BreakerState::Open;
    m_breaker.failed(now, {.operation = operation}, CallFailure::NoResponse);
    return !wasOpen && m_breaker.state(now) == BreakerState::Open;
}

std::chrono::milliseconds ProviderGate::usual() const
{
    const std::lock_guard lock(m_mutex);
    return std::chrono::duration_cast<std::chrono::milliseconds>(m_usual);
}

void ProviderGate::ask(Start start)
{
    {
        const std::lock_guard lock(m_mutex);
        if (m_asking >= m_maxAsking) {
            m_toAsk.push_back(std::move(start));
            return;
        }
        ++m_asking;
    }
    if (!start())
        asked();
}

void ProviderGate::asked()
{
    while (true) {
        Start next;
        {
            const std::lock_guard lock(m_mutex);
            if (m_toAsk.empty()) {
                --m_asking;
                return;
            }
            next = std::move(m_toAsk.front());
            m_toAsk.pop_front();
        }
        if (next())
            return;
    }
}

} // namespace tekil::providers

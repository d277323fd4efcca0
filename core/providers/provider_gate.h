// What an engine knows of a provider's condition, shared by all that call it: its circuit breaker, how long its answers
// usually take, and how many inquiries are under way. From any thread.
#pragma once

#include "core/providers/provider.h"

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <mutex>

namespace tekil::providers {

class ProviderGate {
public:
    // At most maxAsking inquiries at a time, so that a crowd of them leaves connections to new charges.
    ProviderGate(const BreakerRules& rules, std::size_t maxAsking)
        : m_breaker(rules), m_rules(rules), m_maxAsking(maxAsking)
    {
    }
    void setRules(const BreakerRules& rules, std::size_t maxAsking, const Rates& rates);

    BreakerState state() const;
    BreakerCause cause() const;
    bool mayAccept() const;
    bool admit();
    std::chrono::nanoseconds opensIn() const;
    // The wait for a call's turn under the rate limit. Nothing, and no turn is taken, if it would be too long.
    std::optional<std::chrono::nanoseconds> takeTurn();

    // What became of a call, and how long it took. True: this opened the breaker.
    // With an endpoint, a throttled call pauses only that one.
    bool ended(const CallPurpose& purpose, const ChargeOutcome& outcome, std::chrono::nanoseconds took,
               std::string_view endpoint = {});
    // The paused endpoints, and for how much longer.
    std::map<std::string, std::chrono::nanoseconds, std::less<>> pauses() const;
    // The operation got no connection. True: this opened the breaker.
    bool unreached(Uuid operation);
    // A moving estimate of the time from the call to its end; silence counts with its time-out.
    std::chrono::milliseconds usual() const;

    // Runs `start` now, or once an inquiry before it has ended. False from it: nothing was asked after all; what was
    // asked is ended by asked().
    using Start = std::function<bool()>;
    void ask(Start start);
    void asked();

private:
    mutable std::mutex m_mutex;
    CircuitBreaker m_breaker;
    std::map<std::string, CircuitBreaker, std::less<>> m_throttled; // by endpoint
    BreakerRules m_rules;
    RateLimit m_rate;
    std::size_t m_maxAsking;
    std::size_t m_asking = 0;
    std::deque<Start> m_toAsk;
    std::chrono::nanoseconds m_usual = std::chrono::milliseconds(500); // until there is a first answer
    bool m_measured = false;
};

} // namespace tekil::providers

// When a provider is not called: after too many calls without a connection, without a response or with a 5xx. Pure
// rules over a small state; the caller gives the time. It never decides the outcome of an operation.
#pragma once

#include "core/base/uuid.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>

namespace tekil::providers {

struct BreakerRules {
    std::chrono::milliseconds window{30'000};
    std::int64_t minCalls = 20; // within the window, before their share means anything
    std::int64_t percent = 50; // of failed ones, from which it opens
    std::int64_t failuresInARow = 3; // of different operations; they open it while there are fewer than minCalls
    std::chrono::milliseconds openFor{5'000}; // the first time; doubled by each probe that fails
    std::chrono::milliseconds longestOpen{60'000};
    std::chrono::milliseconds probeLimit{10'000}; // a probe that is not heard of for so long lets another one go

    friend bool operator==(const BreakerRules&, const BreakerRules&) = default;
};

enum class BreakerState : std::uint8_t { Closed, Open, HalfOpen };

constexpr std::string_view nameOf(BreakerState state)
{
    switch (state) {
    case BreakerState::Closed: return "closed";
    case BreakerState::Open: return "open";
    case BreakerState::HalfOpen: return "half-open";
    }
    return "";
}

enum class BreakerCause : std::uint8_t { Unreachable, Unauthorized, RateLimited };

constexpr std::string_view nameOf(BreakerCause cause)
{
    switch (cause) {
    case BreakerCause::Unreachable: return "unreachable";
    case BreakerCause::Unauthorized: return "unauthorized";
    case BreakerCause::RateLimited: return "rate_limited";
    }
    return "";
}

// What a call to a provider was for.
struct CallPurpose {
    std::optional<Uuid> operation = {}; // without one, each failure counts, but only toward the share
    bool isInquiry = false;
};

enum class CallFailure : std::uint8_t { NoResponse, ServerError, Forbidden };

class CircuitBreaker {
public:
    using Time = std::chrono::nanoseconds; // of one clock that never steps back

    explicit CircuitBreaker(BreakerRules rules = {}) : m_rules(rules) {}
    void setRules(const BreakerRules& rules) { m_rules = rules; }

    BreakerState state(Time now) const;
    // Whether new work may be taken on: while closed, and half-open until a probe is under way.
    bool mayAccept(Time now) const;
    // Whether a call may go now. Half-open, the first one is the probe and the others wait for its end.
    bool admit(Time now);
    // How long until a call may go; zero while closed.
    Time opensIn(Time now) const;

    // A gateway may answer inquiries while its bank is down. So after a request has got a 5xx, an answered inquiry
    // lets calls through again, but only an answered request ends the row of failures.
    void answered(Time now, const CallPurpose& purpose = {});
    // An operation counts once, however often it fails: its fault may be its own.
    void failed(Time now, const CallPurpose& purpose = {}, CallFailure failure = CallFailure::NoResponse);
    // Opens at once, for the time that the provider asked for or else by the rules. It never shortens a pause.
    void trip(Time now, BreakerCause cause, std::optional<std::chrono::seconds> retryAfter);
    BreakerCause cause() const { return m_cause; } // of the last opening

private:
    struct Bucket {
        std::int64_t slice = -1; // which slice of time it counts
        std::int64_t calls = 0;
        std::int64_t failures = 0;
    };
    static constexpr std::int64_t kBuckets = 10;

    Bucket& bucket(Time now);
    bool isFirstFailureOf(Uuid operation);
    bool isBad(Time now) const;
    bool probing(Time now) const;
    void open(Time now, BreakerCause cause);

    BreakerRules m_rules;
    std::array<Bucket, kBuckets> m_buckets;
    std::optional<Time> m_openUntil; // nothing: closed
    std::optional<Time> m_probeBegan;
    std::chrono::milliseconds m_openFor{}; // the last time; zero once the provider has recovered
    std::deque<Uuid> m_failedOperations; // the latest ones
    std::int64_t m_failuresInARow = 0;
    bool m_areRequestsFailing = false; // with a 5xx
    BreakerCause m_cause = BreakerCause::Unreachable;
};

} // namespace tekil::providers

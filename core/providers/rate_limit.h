// Keeps one engine's calls to a provider within its rate limits, by sliding windows. The caller gives the time.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <deque>

namespace tekil::providers {

struct Rates {
    std::int64_t perSecond = 0, perMinute = 0; // 0: no limit

    friend bool operator==(const Rates&, const Rates&) = default;
};

class RateLimit {
public:
    using Time = std::chrono::nanoseconds;

    void setRates(const Rates& rates) { m_rates = rates; }

    // How long a call must wait from now.
    Time wait(Time now) const
    {
        const auto after = [this](std::int64_t calls, Time window) {
            return calls > 0 && std::ssize(m_calls) >= calls ? *(m_calls.end() - calls) + window + kMargin : Time();
        };
        const Time next = std::max({now, m_calls.empty() ? now : m_calls.back(),
                                    after(m_rates.perSecond, std::chrono::seconds(1)),
                                    after(m_rates.perMinute, std::chrono::minutes(1))});
        return next - now;
    }

    // Takes the next turn, and returns the wait for it.
    Time take(Time now)
    {
        const Time delay = wait(now);
        m_calls.push_back(now + delay);
        while (std::ssize(m_calls) > std::max(m_rates.perSecond, m_rates.perMinute))
            m_calls.pop_front();
        return delay;
    }

private:
    static constexpr std::chrono::milliseconds kMargin{100}; // a call leaves a little after its turn

    Rates m_rates;
    std::deque<Time> m_calls; // the latest turns, in order
};

} // namespace tekil::providers

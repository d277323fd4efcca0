// Makes a large import leave CPU time to payments.
#pragma once

#include <chrono>
#include <cstdint>

namespace tekil::reconciliation {

class ImportPace {
public:
    using Clock = std::chrono::steady_clock;

    // The time since the last rest.
    Clock::duration worked() const { return Clock::now() - m_began; }
    // Pauses for twice that time if other sessions have written meanwhile, which the latest transaction id shows.
    void rest(std::int64_t latestXid);

private:
    Clock::time_point m_began = Clock::now();
    std::int64_t m_xid = 0; // at the last rest
};

} // namespace tekil::reconciliation

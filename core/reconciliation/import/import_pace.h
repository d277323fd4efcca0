// Makes a large import leave CPU time to payments.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <cstdint>
#include <optional>

namespace tekil::reconciliation {

// The pause after a step that took `elapsed`, of which it spent `queued` waiting for a CPU. That wait has left the CPU
// to others already, so it counts toward the pause.
std::chrono::nanoseconds pauseAfterStep(std::chrono::nanoseconds elapsed, std::chrono::nanoseconds queued);

// One thread creates and uses it.
class ImportPace {
public:
    using Clock = std::chrono::steady_clock;

    // `backend` is the PostgreSQL process that shares the work, if it runs on this machine.
    explicit ImportPace(std::optional<pid_t> backend = std::nullopt) : m_backend(backend) {}

    // The time since the last rest.
    Clock::duration worked() const { return Clock::now() - m_began; }
    // Pauses if other sessions have written meanwhile, which the latest transaction id shows.
    void rest(std::int64_t latestXid);

private:
    std::chrono::nanoseconds queued() const;

    std::optional<pid_t> m_backend;
    Clock::time_point m_began = Clock::now();
    std::chrono::nanoseconds m_queued{0}; // at the last rest
    std::int64_t m_xid = 0;               // at the last rest
};

} // namespace tekil::reconciliation

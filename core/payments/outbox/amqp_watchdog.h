// Shuts a socket down when a deadline passes. librabbitmq has no timeout for writes, and a broker with a resource alarm
// stops reading but keeps sending heartbeats, so a write could otherwise wait forever.
#pragma once

#include "core/jobs/periodic_task.h"

#include <atomic>

namespace tekil::messages {

class SocketWatchdog {
public:
    using Clock = std::chrono::steady_clock;

    explicit SocketWatchdog(int socket);
    ~SocketWatchdog();

    // Runs `work`, which may be nested. The socket is shut down if the work outlasts the limit.
    template <class Work>
    auto within(std::chrono::milliseconds limit, const Work& work)
    {
        const auto outer = m_deadline.load();
        m_deadline = std::min(outer, Clock::now() + limit);
        auto result = work();
        m_deadline = outer;
        return result;
    }
    bool hasFired() const { return m_fired; }
    bool isWatching() const { return m_socket >= 0; }

private:
    Result<void> check();

    const int m_socket; // a duplicate, because librabbitmq may close its own and the number may then be reused
    std::atomic<Clock::time_point> m_deadline = Clock::time_point::max();
    std::atomic<bool> m_fired = false;
    jobs::PeriodicTask m_task;
};

} // namespace tekil::messages

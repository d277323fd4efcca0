#include "core/engine/database_log.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

void DatabaseLog::note(const std::optional<std::string>& problem, std::chrono::nanoseconds now)
{
    constexpr std::chrono::seconds kAllReconnected{2}; // each worker finds its own connection closed
    if (problem) {
        if (!m_lostAt)
            spdlog::error("the database is unavailable: {}", *problem);
        m_lostAt = m_lostAt.value_or(now);
        m_lastProblemAt = now;
    } else if (m_lostAt && now - m_lastProblemAt >= kAllReconnected) {
        spdlog::warn("the database is available again after {} s",
                     std::chrono::round<std::chrono::seconds>(m_lastProblemAt - *m_lostAt).count());
        m_lostAt.reset();
    }
}

} // namespace tekil::engine

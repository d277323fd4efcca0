// Logs one line when an engine loses its database, and one when it is back. Tasks leave that to it; see db::logFailure.
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace tekil::engine {

class DatabaseLog {
public:
    // Takes the reason that /readyz would give now, from one thread at a time.
    void note(const std::optional<std::string>& problem, std::chrono::nanoseconds now);

private:
    std::optional<std::chrono::nanoseconds> m_lostAt;
    std::chrono::nanoseconds m_lastProblemAt{};
};

} // namespace tekil::engine

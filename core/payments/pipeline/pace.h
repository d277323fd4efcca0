// Decides how long a step's worker gathers operations. A small batch costs almost as much as a large one, so under load
// the operations in flight should travel in two or three groups, which keep the database and the event loop busy in
// turn.
#pragma once

#include "core/jobs/lane.h"

namespace tekil::operations {

class Pace {
public:
    // `taken` counts the worker's operations so far. It never waits for more than its recent rate makes likely.
    jobs::Gathering next(std::size_t inFlight, std::uint64_t taken, std::chrono::nanoseconds now);

private:
    std::chrono::nanoseconds m_askedAt{};
    std::uint64_t m_taken = 0;
    std::int64_t m_recentlyTaken = 0;
    std::int64_t m_recentPeak = 0; // of the operations in flight, which dips while clients read their responses
};

} // namespace tekil::operations

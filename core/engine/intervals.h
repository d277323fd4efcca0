// How soon an engine notices changes that nothing announces. Shorter intervals cost more queries.
#pragma once

#include <chrono>

namespace tekil::engine {

struct Intervals {
    std::chrono::milliseconds apiKeyCache{2'000}; // a revoked key or a disabled merchant can still read for this long
    std::chrono::milliseconds folderQuiet{2'000}; // a watched file that is unchanged for this long is complete
    std::chrono::milliseconds upkeep{2'000};      // between audit seals, and between folds of credits
};

} // namespace tekil::engine

// The limit of --step-workers. Each worker opens one database connection for each of the four steps.
#pragma once

#include <cstddef>

namespace tekil::operations {

inline constexpr std::size_t kMostStepWorkers = 8;

} // namespace tekil::operations

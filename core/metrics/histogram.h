// The latency buckets of /metrics and of stored samples.
#pragma once

#include <array>
#include <cstdint>

namespace tekil::metrics {

// Inclusive upper bounds, equal to tekil.latency_bounds(). Changing them requires a migration of metric_sample.
inline constexpr std::array<std::int64_t, 30> kLatencyBoundsUs{
    1'000,     2'000,     3'000,     4'000,     5'000,     7'500,     10'000,    15'000,     20'000,     30'000,
    40'000,    50'000,    75'000,    100'000,   150'000,   200'000,   300'000,   400'000,    500'000,    750'000,
    1'000'000, 1'500'000, 2'000'000, 3'000'000, 4'000'000, 5'000'000, 7'500'000, 10'000'000, 15'000'000, 30'000'000};

// Observations in each bucket; the last one has no upper bound.
using Histogram = std::array<std::uint32_t, kLatencyBoundsUs.size() + 1>;

} // namespace tekil::metrics

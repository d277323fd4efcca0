// The incidents that the demo can play. Shared by the demo and the console's Demo menu.
#pragma once

#include <chrono>
#include <cstdint>

namespace tekil {

enum class DemoScenario : std::uint8_t { RetryStorm, ProviderOutage, PaydayBurst };

inline constexpr std::chrono::seconds kDemoScenarioDuration{30};

} // namespace tekil

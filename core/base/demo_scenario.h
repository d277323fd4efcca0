// The incidents that the demo can play. Shared by the demo and the console's Demo menu.
#pragma once

#include <chrono>
#include <cstdint>

namespace tekil {

enum class DemoScenario : std::uint8_t { RetryStorm, ProviderOutage, PaydayBurst, RelayStopped };

inline constexpr std::chrono::seconds kDemoScenarioDuration{30};

// RelayStopped's traffic takes the backlog past 1,000 in about 20 s, and the backlog alarm needs another 60 s.
inline constexpr std::chrono::seconds kDemoRelayPause{110};

} // namespace tekil

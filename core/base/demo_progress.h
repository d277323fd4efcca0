// How far the seeding of a new demo has come, and how large a demo may grow. Shared by the demo and the console.
#pragma once

#include <cstdint>

namespace tekil {

inline constexpr std::uintmax_t kDemoDiskLimitBytes = 1'000'000'000;

struct DemoProgress {
    enum class Step : std::uint8_t { Customers, Payments, Events, Charts };
    Step step = Step::Customers;
    int percent = 0; // of the whole seeding
};

} // namespace tekil

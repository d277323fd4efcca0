// Idempotency keys that carry a time.
#pragma once

#include "core/base/uuid.h"

#include <chrono>
#include <cstdio>
#include <string>

namespace tekil::test {

// A new UUIDv7 whose time is this far from now.
inline std::string uuidV7(std::chrono::hours fromNow = {})
{
    const auto at = std::chrono::system_clock::now() + fromNow;
    const auto ms = static_cast<unsigned long long>(at.time_since_epoch() / std::chrono::milliseconds(1));
    char time[32] = {};
    std::snprintf(time, sizeof time, "%08llx-%04llx-7", ms >> 16U, ms & 0xffffU);
    return time + Uuid::random().text().substr(15);
}

} // namespace tekil::test

// When an operation began, for adapters, which see only its id.
#pragma once

#include "core/base/uuid.h"

#include <span>

namespace tekil::providers {

// Of a UUIDv7, in milliseconds since 1970.
inline std::int64_t timeOfId(Uuid id)
{
    std::int64_t ms = 0;
    for (const std::uint8_t byte : std::span(id.bytes()).first(6))
        ms = ms << 8 | byte;
    return ms;
}

} // namespace tekil::providers

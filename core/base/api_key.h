// A merchant's API key. The database stores only its SHA-256.
#pragma once

#include "core/base/digest.h"

#include <string>
#include <string_view>

namespace tekil {

// A load balancer routes by the cell's name. The random part has no dot, so a key without a cell matches none.
inline std::string newApiKey(std::string_view cell = {})
{
    constexpr std::size_t kRandomBytes = 32;
    return "tk_" + std::string(cell) + (cell.empty() ? "" : ".") + randomToken(kRandomBytes);
}

} // namespace tekil

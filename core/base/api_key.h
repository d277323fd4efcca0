// A merchant's API key. The database stores only its SHA-256.
#pragma once

#include "core/base/digest.h"

#include <string>

namespace tekil {

inline std::string newApiKey()
{
    constexpr std::size_t kRandomBytes = 32;
    return "tk_" + randomToken(kRandomBytes);
}

} // namespace tekil

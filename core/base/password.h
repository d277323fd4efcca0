// Operators' passwords. Header only, because the engine and the console each link libpq themselves.
#pragma once

#include "core/base/result.h"

#include <libpq-fe.h>

#include <algorithm>
#include <memory>
#include <string>

namespace tekil {

inline constexpr int kShortestPassword = 12, kLongestPassword = 128; // in characters

// The SCRAM-SHA-256 verifier of a UTF-8 password, with a random salt. libpq normalizes the password as it does at
// sign-in. InvalidArgument: the length, or a control character.
inline Result<std::string> passwordVerifier(const std::string& password)
{
    const auto characters = std::ranges::count_if(password, [](unsigned char c) { return (c & 0xC0U) != 0x80U; });
    if (characters < kShortestPassword || characters > kLongestPassword)
        return Error{ErrorCode::InvalidArgument, "a password has at least 12 and at most 128 characters"};
    if (std::ranges::any_of(password, [](unsigned char c) { return c < 0x20 || c == 0x7F; }))
        return Error{ErrorCode::InvalidArgument, "a password may not contain control characters"};
    // libpq needs a handle, but asks no server when the algorithm is named. An invalid conninfo never connects.
    const std::unique_ptr<PGconn, decltype(&PQfinish)> handle(PQconnectStart("="), PQfinish);
    const std::unique_ptr<char, decltype(&PQfreemem)> verifier(
        PQencryptPasswordConn(handle.get(), password.c_str(), "", "scram-sha-256"), PQfreemem);
    if (!verifier)
        return Error{ErrorCode::IoFailed, "libpq could not encrypt the password"};
    return std::string(verifier.get());
}

} // namespace tekil

// SHA-256, its keyed form and hex text, by OpenSSL.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace tekil {

using Sha256 = std::array<std::uint8_t, 32>;

Sha256 sha256(std::string_view bytes);
Sha256 hmacSha256(std::string_view key, std::string_view text);
bool sameInConstantTime(std::string_view a, std::string_view b); // their lengths are no secret
std::string hex(const Sha256& digest);               // lower case
std::string hex(std::string_view bytes);
std::string base64(std::string_view bytes); // with padding
std::string randomToken(std::size_t bytes);          // base64url without padding, from the system's random source

} // namespace tekil

// The signature of a provider's event: "t=<unix seconds>,v1=<hex of HMAC-SHA-256 over "t.body">". Pure.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

namespace tekil::providers {

inline constexpr std::string_view kSignatureHeader = "Tekil-Signature";
inline constexpr std::chrono::seconds kSignatureTolerance{300}; // older or newer ones are refused

enum class SignatureCheck : std::uint8_t { Good, Malformed, Wrong, Stale };

enum class OtherSchemes : std::uint8_t { Refused, Ignored }; // parts of the header beside t and v1

// Several v1 are allowed, so that a provider can change its secret: one good one is enough.
SignatureCheck checkSignature(std::string_view header, std::string_view body, std::string_view secret,
                              std::chrono::seconds now, OtherSchemes others = OtherSchemes::Refused);
// What a provider writes.
std::string signatureOf(std::string_view body, std::string_view secret, std::chrono::seconds at);

} // namespace tekil::providers

// The responses by which a provider rejects the caller and not one payment. They never decide a payment's outcome.
#pragma once

#include "core/providers/provider.h"

namespace tekil::providers {

inline constexpr std::chrono::seconds kLongestRetryAfter{3'600};

// Reads Retry-After as seconds or as an HTTP date (RFC 9110, 10.2.3), capped at kLongestRetryAfter.
std::optional<std::chrono::seconds> parseRetryAfter(std::string_view value, std::chrono::seconds unixNow);

// Why this outcome opens the circuit breaker at once, if it does.
std::optional<BreakerCause> backoffCause(const ChargeOutcome& outcome);

} // namespace tekil::providers

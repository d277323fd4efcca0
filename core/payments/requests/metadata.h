// A merchant's own names and values on a payment, refund, transfer or withdrawal.
#pragma once

#include "core/base/json.h"

#include <optional>

namespace tekil::payments {

inline constexpr std::size_t kMaxMetadataPairs = 20;
inline constexpr std::size_t kMaxMetadataName = 40; // characters, like the next one
inline constexpr std::size_t kMaxMetadataValue = 500;

// The text that is hashed, stored and returned: a JSON object with its names in byte order and no white space.
// Nothing for null or an empty object. RequestInvalid, which names the member.
Result<std::optional<std::string>> readMetadata(const JsonValue& value);

} // namespace tekil::payments

// Reads the instants that arrive as text.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace tekil {

// RFC 3339, such as "2026-03-05T14:07:09.118Z" or "2026-03-05T17:07:09+03:00", as microseconds since 1970.
// It takes up to nine decimals, and drops those after the sixth.
std::optional<std::int64_t> parseRfc3339(std::string_view text);
// A day from 1970 on, written YYYY-MM-DD, as the microseconds of its midnight in UTC.
std::optional<std::int64_t> parseDay(std::string_view text);

} // namespace tekil

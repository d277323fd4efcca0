// The filters of a list: reads and checks them in a request's query.
#pragma once

#include "core/base/result.h"
#include "core/http/message.h"

#include <span>

namespace tekil::api {

struct Filter {
    enum class Type : std::uint8_t { Text, Choice, Id, Number, Instant, Day, Metadata };

    std::string_view name; // of Metadata: the prefix of its parameters, with the dot
    Type type = Type::Text;
    std::span<const std::string_view> choices = {};
};

// 0 unless the text is a positive whole number.
std::int64_t positiveNumberOf(std::string_view text);

// The given filters as a JSON object: instants in microseconds since 1970, and the wanted pairs under "metadata".
// RequestInvalid, which names the parameter, for a bad value, a repeated parameter, or an unknown one other than limit
// and cursor.
Result<std::string> readFilters(std::span<const Filter> filters, const http::Query& query);

} // namespace tekil::api

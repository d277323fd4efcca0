// Builds reasons from reason_catalog.h. An unknown code or a wrong number of arguments does not compile.
#pragma once

#include "core/base/reason.h"
#include "core/base/reason_catalog.h"
#include "core/base/result.h"

#include <algorithm>
#include <concepts>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

template <std::size_t Arguments>
struct ReasonCode {
    consteval ReasonCode(const char* code) // NOLINT(google-explicit-constructor): converts the literal at the call
    {
        for (const ReasonEntry& known : kReasonCatalog)
            if (known.code == code)
                entry = known;
        std::size_t highest = 0;
        for (std::size_t at = 1; at < entry.english.size(); ++at)
            if (entry.english[at - 1] == '%')
                highest = std::max(highest, static_cast<std::size_t>(entry.english[at] - '0'));
        if (entry.code.empty() || highest != Arguments)
            throw std::logic_error("the catalog has no such code with this number of arguments");
    }

    ReasonEntry entry;
};

// An error without a code of its own, such as a database error, becomes plain text.
Reason reasonOf(const Error& error);
inline Reason reasonOf(Reason reason)
{
    return reason;
}
inline Reason reasonOf(std::string_view value)
{
    return {.text = std::string(value)};
}
Reason reasonOf(std::integral auto number)
{
    return {.text = std::to_string(number)};
}

Reason makeReason(const ReasonEntry& entry, std::vector<Reason> args);

// An argument is a text, a number, another reason or an error.
template <class... Args>
Reason reason(ReasonCode<sizeof...(Args)> code, Args&&... args)
{
    std::vector<Reason> values;
    values.reserve(sizeof...(Args));
    (values.push_back(reasonOf(std::forward<Args>(args))), ...);
    return makeReason(code.entry, std::move(values));
}

Error failure(ErrorCode code, Reason reason);

// Whether the reason, or one nested in it, has this code.
bool hasCode(const Reason& reason, std::string_view code);

// {"code": "at_line", "args": ["5", {"code": "date_missing", "args": []}]}; none for plain text.
std::optional<std::string> reasonJson(const Reason& reason);

} // namespace tekil::reconciliation

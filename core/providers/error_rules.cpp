#include "core/providers/error_rules.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace tekil::providers {

namespace {

using enum Report::Status;

// RFC 9110, 15.5.2 and 15.5.8, and RFC 6585, section 4: the request was not applied.
constexpr std::array kHttpRules{ErrorRule{"401 407", "", "", Unauthorized}, ErrorRule{"429", "", "", RateLimited}};

std::optional<unsigned> numberOf(std::string_view text)
{
    unsigned number = 0;
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
    return error == std::errc() && end == text.end() ? std::optional(number) : std::nullopt;
}

bool matchesEntry(std::string_view entry, std::string_view value)
{
    const std::size_t dash = entry.find('-');
    const auto first = numberOf(entry.substr(0, dash)), last = numberOf(entry.substr(dash + 1));
    const auto number = numberOf(value);
    return first && last && number ? *first <= *number && *number <= *last : entry == value;
}

bool matches(std::string_view list, std::string_view value)
{
    for (std::size_t from = 0; from < list.size();) {
        const std::size_t end = std::min(list.find(' ', from), list.size());
        if (matchesEntry(list.substr(from, end - from), value))
            return true;
        from = end + 1;
    }
    return list.empty();
}

} // namespace

Report::Status matchError(int httpStatus, const Report& error, std::span<const ErrorRule> first,
                          std::span<const ErrorRule> second)
{
    const std::string status = std::to_string(httpStatus);
    for (const std::span<const ErrorRule> table : {first, second, std::span<const ErrorRule>(kHttpRules)})
        for (const ErrorRule& rule : table)
            if (matches(rule.httpStatuses, status) && matches(rule.types, error.providerStatus)
                && matches(rule.codes, error.code))
                return rule.status;
    return Unrecognized;
}

} // namespace tekil::providers

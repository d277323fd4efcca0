#include "core/base/instant.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <string>

namespace tekil {

namespace {

// A "d" in the shape stands for a digit.
bool hasShape(std::string_view text, std::string_view shape)
{
    return std::ranges::equal(text, shape,
                              [](char c, char wanted) { return wanted == 'd' ? c >= '0' && c <= '9' : c == wanted; });
}

int fieldOf(std::string_view text, std::size_t at, std::size_t size = 2)
{
    int value = 0;
    std::from_chars(text.data() + at, text.data() + at + size, value);
    return value;
}

std::optional<std::chrono::minutes> offsetOf(std::string_view zone)
{
    if (zone == "Z")
        return std::chrono::minutes(0);
    if ((!hasShape(zone, "+dd:dd") && !hasShape(zone, "-dd:dd")) || fieldOf(zone, 1) > 23 || fieldOf(zone, 4) > 59)
        return std::nullopt;
    return std::chrono::minutes((zone.front() == '-' ? -1 : 1) * (fieldOf(zone, 1) * 60 + fieldOf(zone, 4)));
}

} // namespace

std::optional<std::int64_t> parseRfc3339(std::string_view text)
{
    using namespace std::chrono;
    constexpr std::string_view kShape = "dddd-dd-ddTdd:dd:dd";
    constexpr std::size_t kMostDecimals = 9;
    if (!hasShape(text.substr(0, kShape.size()), kShape))
        return std::nullopt;
    std::string_view rest = text.substr(kShape.size());
    std::string decimals;
    if (rest.starts_with('.')) {
        decimals = rest.substr(1, rest.find_first_not_of("0123456789", 1) - 1);
        if (decimals.empty() || decimals.size() > kMostDecimals)
            return std::nullopt;
        rest.remove_prefix(decimals.size() + 1);
    }
    decimals.resize(6, '0');
    const year_month_day date{year(fieldOf(text, 0, 4)), month(static_cast<unsigned>(fieldOf(text, 5))),
                              day(static_cast<unsigned>(fieldOf(text, 8)))};
    const int hour = fieldOf(text, 11), minute = fieldOf(text, 14), second = fieldOf(text, 17);
    const auto offset = offsetOf(rest);
    if (!date.ok() || !offset || hour > 23 || minute > 59 || second > 60)
        return std::nullopt;
    const microseconds instant = sys_days(date).time_since_epoch() + hours(hour) + minutes(minute) - *offset
                                 + seconds(second) + microseconds(fieldOf(decimals, 0, 6));
    return instant.count();
}

std::optional<std::int64_t> parseDay(std::string_view text)
{
    const auto midnight = parseRfc3339(std::string(text) + "T00:00:00Z");
    return midnight >= 0 ? midnight : std::nullopt;
}

} // namespace tekil

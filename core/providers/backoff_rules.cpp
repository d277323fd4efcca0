#include "core/providers/backoff_rules.h"

#include <algorithm>
#include <charconv>
#include <clocale>
#include <ctime>

namespace tekil::providers {

std::optional<std::chrono::seconds> parseRetryAfter(std::string_view value, std::chrono::seconds unixNow)
{
    if (value.empty())
        return std::nullopt;
    std::int64_t seconds = kLongestRetryAfter.count(); // from_chars keeps it on overflow
    if (value.find_first_not_of("0123456789") == std::string_view::npos) {
        std::from_chars(value.data(), value.data() + value.size(), seconds);
    } else {
        static const locale_t english = newlocale(LC_ALL_MASK, "C", nullptr); // the console runs in its user's language
        std::tm date{};
        if (!strptime_l(std::string(value).c_str(), "%a, %d %b %Y %H:%M:%S GMT", &date, english))
            return std::nullopt;
        seconds = timegm(&date) - unixNow.count();
    }
    return std::chrono::seconds(std::clamp<std::int64_t>(seconds, 0, kLongestRetryAfter.count()));
}

std::optional<BreakerCause> backoffCause(const ChargeOutcome& outcome)
{
    if (outcome.httpStatus == 503 && outcome.retryAfter)
        return BreakerCause::RateLimited;
    return outcome.backoff;
}

} // namespace tekil::providers

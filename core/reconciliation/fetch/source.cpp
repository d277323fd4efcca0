#include "core/reconciliation/fetch/source.h"

#include "core/base/clock.h"
#include "core/reconciliation/fetch/iyzico_source.h"
#include "core/reconciliation/fetch/stripe_source.h"

namespace tekil::fetch {

std::string dateOf(std::int64_t day)
{
    return rfc3339(day * kDaySeconds * 1'000'000).substr(0, 10);
}

std::string csvRow(std::initializer_list<std::string_view> cells)
{
    std::string row;
    for (const std::string_view cell : cells) {
        row += row.empty() ? "\"" : ",\"";
        for (const char c : cell)
            row.append(c == '"' ? 2 : 1, static_cast<unsigned char>(c) < ' ' ? ' ' : c);
        row += '"';
    }
    return row + "\n";
}

Error unexpectedResponse(const std::string& what)
{
    return {ErrorCode::ProviderUnavailable, what};
}

// iyzico does not document its day's time zone. Its files use Istanbul's, and the overlap covers any other.
Source sourceOf(const std::string& kind)
{
    constexpr std::int64_t kIstanbulSeconds = 10'800;
    return kind == "stripe" ? Source{fetchStripe, 0} : Source{fetchIyzico, kIstanbulSeconds};
}

} // namespace tekil::fetch

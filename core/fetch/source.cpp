#include "core/fetch/source.h"

#include "core/base/clock.h"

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

} // namespace tekil::fetch

#include "core/api/paging.h"

#include "core/base/json.h"

#include <algorithm>
#include <charconv>

namespace tekil::api {

namespace {

constexpr std::int64_t kLargestLimit = 200;

Error badCursor()
{
    return {ErrorCode::RequestInvalid, "cursor: must be the nextCursor of an earlier page of this list"};
}

} // namespace

std::int64_t positiveNumberOf(std::string_view text)
{
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() && number > 0 ? number : 0;
}

Result<Page> pageOf(const http::Query& query, const std::vector<std::string>& filters)
{
    constexpr std::int64_t kLastLine = 32'767;
    Page page;
    for (const auto& [name, value] : query) {
        if (name == "limit") {
            page.limit = positiveNumberOf(value);
            if (page.limit == 0 || page.limit > kLargestLimit)
                return Error{ErrorCode::RequestInvalid, "limit: must be from 1 to " + std::to_string(kLargestLimit)};
        } else if (name == "cursor") {
            const std::size_t dot = value.find('.');
            const auto id = Uuid::fromText(value.substr(0, dot));
            page.line = dot == std::string::npos ? 0 : positiveNumberOf(value.substr(dot + 1));
            if (!id || page.line > kLastLine)
                return badCursor();
            page.after = *id;
        } else if (std::ranges::find(filters, name) != filters.end()) {
            page.filters[name] = value;
        } else {
            std::string names;
            for (const std::string& filter : filters)
                names += filter + ", ";
            return Error{ErrorCode::RequestInvalid,
                         "the query parameters of this list are " + names + "limit and cursor"};
        }
    }
    return page;
}

Result<std::string> listOf(std::string_view name, const Result<db::Rows>& rows, const Page& page, const Error& missing)
{
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return page.after ? badCursor() : missing;
    const int count = static_cast<int>(std::min<std::int64_t>(rows->isNull(0, 0) ? 0 : rows->count(), page.limit));
    std::string items;
    for (int row = 0; row < count; ++row)
        items.append(row == 0 ? "" : ",").append(rows->text(row, 0));
    return JsonWriter()
        .raw(name, "[" + items + "]")
        .raw("nextCursor", rows->count() > page.limit ? quoteJson(rows->text(count - 1, 1)) : "null")
        .take();
}

} // namespace tekil::api

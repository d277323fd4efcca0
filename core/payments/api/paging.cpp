#include "core/payments/api/paging.h"

#include "core/base/json.h"
#include "core/payments/pipeline/saved_method.h"

#include <algorithm>

namespace tekil::api {

namespace {

constexpr std::int64_t kLargestLimit = 200;

enum Column : std::uint8_t { Json, Position, RefundedAmount };

Error badCursor()
{
    return {ErrorCode::RequestInvalid, "cursor: must be the nextCursor of an earlier page of this list"};
}

// The checksum only catches mistakes. Every statement selects the merchant's rows by itself.
std::string cursorOf(const Page& page, std::string_view position)
{
    constexpr std::size_t kChecksumDigits = 12;
    const std::string text(position);
    if (page.list.cursor != List::Cursor::Position)
        return std::string(position);
    const Sha256 checksum = sha256(std::string(page.list.name) + " " + std::to_string(page.merchantId) + " " + text);
    return text + "." + hex(checksum).substr(0, kChecksumDigits);
}

bool readCursor(std::string_view cursor, Page& page)
{
    constexpr std::int64_t kLastLine = 32'767;
    constexpr std::int64_t kLastPosition = std::int64_t{1} << 53;
    const bool isPosition = page.list.cursor == List::Cursor::Position;
    const std::string_view position = isPosition ? cursor.substr(0, cursor.rfind('.')) : cursor;
    if (cursorOf(page, position) != cursor)
        return false;
    const std::size_t dot = page.list.cursor == List::Cursor::Id ? std::string_view::npos : position.find('.');
    if (const auto id = Uuid::fromText(position.substr(0, dot)))
        page.after = *id;
    else if (!isPosition)
        return false;
    if (page.list.cursor == List::Cursor::Id)
        return true;
    const std::int64_t number = positiveNumberOf(page.after ? position.substr(dot + 1) : position);
    page.number = number;
    return number > 0 && number <= (isPosition ? kLastPosition : kLastLine);
}

} // namespace

Result<Page> pageOf(const List& list, std::int64_t merchantId, const http::Query& query)
{
    auto filters = readFilters(list.filters, query);
    if (!filters)
        return filters.error();
    Page page{.list = list, .merchantId = merchantId, .filters = *std::move(filters)};
    for (const auto& [name, value] : query) {
        if (name == "limit") {
            page.limit = positiveNumberOf(value);
            if (page.limit == 0 || page.limit > kLargestLimit)
                return Error{ErrorCode::RequestInvalid, "limit: must be from 1 to " + std::to_string(kLargestLimit)};
        } else if (name == "cursor" && !readCursor(value, page)) {
            return badCursor();
        }
    }
    return page;
}

Result<std::string> listOf(const Result<db::Rows>& rows, const Page& page, const Error& missing,
                           const std::optional<SecretsKey>& key)
{
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return page.after ? badCursor() : missing;
    const int last = rows->count() - 1;
    const int found = rows->isNull(last, Json) ? last : rows->count();
    const int count = static_cast<int>(std::min<std::int64_t>(found, page.limit));
    std::string items;
    for (int row = 0; row < count; ++row) {
        const auto refunded = rows->columns() > RefundedAmount ? rows->optionalText(row, RefundedAmount) : std::nullopt;
        std::string item = currentJson(std::string(rows->text(row, Json)), refunded, key);
        if (page.list.hasItemCursors)
            item = withCursor(std::move(item), page, rows->text(row, Position));
        items.append(row == 0 ? "" : ",").append(item);
    }
    const auto next = found > count   ? rows->optionalText(count - 1, Position)
                      : found == last ? rows->optionalText(last, Position)
                                      : std::nullopt;
    return JsonWriter()
        .raw(page.list.name, "[" + items + "]")
        .raw("nextCursor", next ? quoteJson(cursorOf(page, *next)) : "null")
        .take();
}

std::string withCursor(std::string item, const Page& page, std::string_view position)
{
    item.insert(item.size() - 1, R"(,"cursor":)" + quoteJson(cursorOf(page, position)));
    return item;
}

std::string currentJson(std::string stored, std::optional<std::string_view> refundedAmount,
                        const std::optional<SecretsKey>& key)
{
    std::string json = operations::withSavedMethod(std::move(stored), key);
    if (refundedAmount)
        json.insert(json.size() - 1, ",\"refundedAmount\":" + quoteJson(*refundedAmount));
    return json;
}

} // namespace tekil::api

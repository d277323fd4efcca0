// What the paged lists of the merchant API share: their query parameters, their cursors and their JSON.
#pragma once

#include "core/base/sealed_box.h"
#include "core/db/connection.h"
#include "core/payments/api/list_filter.h"

namespace tekil::api {

// After so many rows, a search that has not filled its page returns what it has, with a cursor.
inline constexpr std::int64_t kMostExamined = 1'200;

struct List {
    enum class Cursor : std::uint8_t {
        Id, // of the previous page's last item; the statement checks that it is the list's
        IdAndLine, // the same, with an entry's line after a dot
        Position // "[ID.]NUMBER", which needs no row, and a checksum that ties it to the merchant and the list
    };

    std::string_view name; // of the array in the response
    Cursor cursor = Cursor::Position;
    std::span<const Filter> filters = {};
    bool hasItemCursors = false; // see withCursor()
};

struct Page {
    List list;
    std::int64_t merchantId = 0;
    std::optional<Uuid> after = {}; // this and the next one are the cursor's parts
    std::optional<std::int64_t> number = {};
    std::int64_t limit = 50;
    std::string filters = {}; // see readFilters()
};

// RequestInvalid, which names the parameter.
Result<Page> pageOf(const List& list, std::int64_t merchantId, const http::Query& query);

// Each row has an item's JSON, its cursor and perhaps a payment's refunded amount. A row beyond the limit means that a
// page follows. A last row without JSON ends the page early, and its cursor continues the list; so an empty list is one
// row of nulls. No row means an unknown cursor or, on the first page, `missing`.
Result<std::string> listOf(const Result<db::Rows>& rows, const Page& page, const Error& missing,
                           const std::optional<SecretsKey>& key);

// Adds the member `cursor`, with which the list continues after this item.
std::string withCursor(std::string item, const Page& page, std::string_view position);

// A stored payment, or any other item, as a GET returns it.
std::string currentJson(std::string stored, std::optional<std::string_view> refundedAmount,
                        const std::optional<SecretsKey>& key);

} // namespace tekil::api

// What the paged lists of the merchant API share: their query parameters and their JSON.
#pragma once

#include "core/db/connection.h"
#include "core/http/message.h"

#include <map>

namespace tekil::api {

// 0 unless the text is a positive whole number.
std::int64_t positiveNumberOf(std::string_view text);

// A cursor is the id of the previous page's last item, and for an entry its line after a dot.
struct Page {
    std::optional<Uuid> after;
    std::int64_t line = 0;
    std::int64_t limit = 50;
    std::map<std::string, std::optional<std::string>> filters;
};

// RequestInvalid for any parameter but limit, cursor and the list's filters.
Result<Page> pageOf(const http::Query& query, const std::vector<std::string>& filters = {});
// Each row has an item's JSON and its cursor; a row beyond the limit means that a page follows. An empty list is one
// row of nulls. No row means an unknown cursor or, on the first page, `missing`.
Result<std::string> listOf(std::string_view name, const Result<db::Rows>& rows, const Page& page, const Error& missing);

} // namespace tekil::api

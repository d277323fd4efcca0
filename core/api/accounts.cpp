#include "core/api/accounts.h"

#include "sql_queries.h"

#include <charconv>

namespace tekil::api {

using payments::Answer;

namespace {

constexpr std::int64_t kDefaultLimit = 50, kLargestLimit = 200;

// 0 unless the text is a positive whole number.
std::int64_t numberOf(std::string_view text)
{
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() && number > 0 ? number : 0;
}

Error noAccount()
{
    return {ErrorCode::NotFound, "this merchant has no such account"};
}

Error badCursor()
{
    return {ErrorCode::RequestInvalid, "cursor: must be the nextCursor of an earlier page of this list"};
}

// A cursor is the id of the previous page's last item, and for an entry its line after a dot.
struct Page {
    std::optional<Uuid> after;
    std::int64_t line = 0;
    std::int64_t limit = kDefaultLimit;
};

Result<Page> pageOf(const http::Query& query)
{
    constexpr std::int64_t kLastLine = 32'767;
    Page page;
    for (const auto& [name, value] : query) {
        if (name == "limit") {
            page.limit = numberOf(value);
            if (page.limit == 0 || page.limit > kLargestLimit)
                return Error{ErrorCode::RequestInvalid, "limit: must be from 1 to " + std::to_string(kLargestLimit)};
        } else if (name == "cursor") {
            const std::size_t dot = value.find('.');
            const auto id = Uuid::fromText(value.substr(0, dot));
            page.line = dot == std::string::npos ? 0 : numberOf(value.substr(dot + 1));
            if (!id || page.line > kLastLine)
                return badCursor();
            page.after = *id;
        } else {
            return Error{ErrorCode::RequestInvalid, "the query parameters of a list are limit and cursor"};
        }
    }
    return page;
}

// The statement has read one row more than the limit, to know whether a page follows.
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

} // namespace

Result<Answer> openWallet(db::Connection& connection, std::int64_t merchantId, const std::string& key, Uuid id,
                          const payments::AccountRequest& request, Uuid instance)
{
    const Sha256 hash = canonicalHash(request);
    db::Params params;
    params.add(merchantId).add(key).add(id).add(payments::kHashVersion).add(std::span<const std::uint8_t>(hash));
    const auto rows = connection.run(sql::accounts::open,
                                     params.add(request.currency.code()).add(request.customerId).add(instance));
    if (!rows)
        return rows.error();
    const std::string_view outcome = rows->text(0, 0);
    if (outcome == "key_refused")
        return Answer{.kind = Answer::Kind::Refused, .error = {ErrorCode::KeyInvalid, std::string(rows->text(0, 1))}};
    if (outcome == "mismatch")
        return Answer{.kind = Answer::Kind::Mismatch};
    if (outcome == "expired")
        return Answer{.kind = Answer::Kind::Expired, .accountId = rows->int64(0, 2)};
    return Answer{.kind = Answer::Kind::Ended,
                  .status = 201,
                  .body = std::string(rows->text(0, 1)),
                  .replayed = outcome == "replayed",
                  .accountId = rows->int64(0, 2)};
}

Result<std::string> readAccount(db::Connection& connection, std::int64_t merchantId, std::string_view account)
{
    const auto rows = connection.run(sql::accounts::lookUp, db::Params().add(merchantId).add(numberOf(account)),
                                     db::Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->isNull(0, 0) ? Result<std::string>(noAccount()) : std::string(rows->text(0, 0));
}

Result<std::string> listEntries(db::Connection& connection, std::int64_t merchantId, std::string_view account,
                                const http::Query& query)
{
    const auto page = pageOf(query);
    if (!page)
        return page.error();
    db::Params params;
    params.add(merchantId).add(numberOf(account)).add(page->after).add(page->line).add(page->limit + 1);
    return listOf("entries", connection.run(sql::accounts::entries, params, db::Mode::Reads), *page, noAccount());
}

Result<std::string> listRefunds(db::Connection& connection, std::int64_t merchantId, std::string_view payment,
                                const http::Query& query)
{
    const Error missing{ErrorCode::NotFound, "this merchant has no such payment"};
    const auto page = pageOf(query);
    const auto id = Uuid::fromText(payment);
    if (!page || !id)
        return page ? missing : page.error();
    db::Params params;
    params.add(merchantId).add(*id).add(page->after).add(page->limit + 1);
    return listOf("refunds", connection.run(sql::refunds::page, params, db::Mode::Reads), *page, missing);
}

} // namespace tekil::api

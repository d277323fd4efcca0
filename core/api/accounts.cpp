#include "core/api/accounts.h"

#include "core/api/paging.h"
#include "sql_queries.h"

namespace tekil::api {

using payments::Answer;

namespace {

Error noAccount()
{
    return {ErrorCode::NotFound, "this merchant has no such account"};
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
    const auto rows = connection.run(sql::accounts::lookUp, db::Params().add(merchantId).add(positiveNumberOf(account)),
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
    params.add(merchantId).add(positiveNumberOf(account)).add(page->after).add(page->line).add(page->limit + 1);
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

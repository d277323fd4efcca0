#include "core/api/handlers.h"
#include "sql_queries.h"

namespace tekil::api {

using payments::Answer;

namespace {

// Claims the key, opens the wallet and stores the response. `id` makes a repeat after a lost commit recognizable.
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

} // namespace

Result<void> createAccount(const Context& context)
{
    const auto account = payments::readAccountRequest(context.request.body);
    if (!account)
        return account.error();
    if (context.services.pipeline.halted())
        return Error{ErrorCode::DatabaseUnavailable, "the database has lost committed data"};
    return context.onDatabase([key = context.key(), request = *account, id = Uuid::next()](
                                  db::Connection& connection, const Exchange& exchange) -> Result<void> {
        const auto answer = openWallet(connection, exchange.merchant.id, key, id, request,
                                       exchange.pipeline.instance());
        if (!answer)
            return answer.error();
        exchange.respond(*answer);
        return {};
    });
}

Result<void> getAccount(const Context& context)
{
    const std::int64_t id = positiveNumberOf(context.path("{accountId}"));
    return context.sendObject(sql::accounts::lookUp, db::Params().add(context.merchantId()).add(id), noSuch("account"));
}

Result<void> listEntries(const Context& context)
{
    const auto page = pageOf(context.request.query);
    if (!page)
        return page.error();
    db::Params params;
    params.add(context.merchantId()).add(positiveNumberOf(context.path("{accountId}")));
    params.add(page->after).add(page->line).add(page->limit + 1);
    return context.sendPage("entries", sql::accounts::entries, params, *page, noSuch("account"));
}

} // namespace tekil::api

#include "core/payments/api/handlers.h"
#include "core/payments/api/key_lookup.h"
#include "core/payments/requests/request.h"
#include "sql_queries.h"

namespace tekil::api {

using operations::Response;

namespace {

// Claims the key, opens the wallet and stores the response. `id` makes a repeat after a lost commit recognizable.
Result<void> openWallet(db::Connection& connection, const Exchange& exchange, const std::string& key, Uuid id,
                        const payments::AccountRequest& request)
{
    const Sha256 hash = canonicalHash(request);
    db::Params params;
    params.add(exchange.merchant.id)
        .add(key)
        .add(id)
        .add(payments::kHashVersion)
        .add(std::span<const std::uint8_t>(hash));
    params.add(request.currency.code()).add(request.customerId).add(exchange.pipeline.context().options.instance);
    const auto rows = connection.run(sql::accounts::open, params);
    if (!rows)
        return rows.error();
    const std::string_view outcome = rows->text(0, 0);
    const std::string body(rows->optionalText(0, 1).value_or(""));
    const std::string location = "/accounts/" + std::string(rows->optionalText(0, 2).value_or(""));
    if (outcome == "opened")
        exchange.pipeline.context().watch.rememberImmediate(id);
    if (outcome == "key_refused")
        exchange.refuse({ErrorCode::KeyInvalid, body});
    else if (outcome == "mismatch" || outcome == "expired")
        exchange.respond({.kind = outcome == "expired" ? Response::Kind::Expired : Response::Kind::Mismatch}, location);
    else
        exchange.respond({.kind = Response::Kind::Final, .status = 201, .body = body, .replayed = outcome == "replay"},
                         location);
    return {};
}

} // namespace

Result<void> createAccount(const Context& context)
{
    const auto account = payments::readAccountRequest(context.request.body);
    if (!account)
        return account.error();
    return context.write(
        {[exchange = context.exchange, key = context.key(), request = *account, id = Uuid::next()](
             db::Connection& connection) { return openWallet(connection, exchange, key, id, request); }});
}

Result<void> getAccount(const Context& context)
{
    const std::int64_t id = positiveNumberOf(context.path("{accountId}"));
    // Its withdrawable amount may read all of the merchant's wallets.
    return context.list(
        context.objectReader(sql::accounts::lookUp, db::Params().add(context.merchantId()).add(id), noSuch("account")));
}

Result<void> listEntries(const Context& context)
{
    static constexpr std::array kPeriod{Filter{"from", Filter::Type::Day}, Filter{"to", Filter::Type::Day}};
    const auto page = context.page({"entries", List::Cursor::IdAndLine, kPeriod});
    if (!page)
        return page.error();
    db::Params params;
    params.add(context.merchantId()).add(positiveNumberOf(context.path("{accountId}")));
    params.add(page->filters).add(page->after).add(page->number).add(page->limit + 1);
    return context.sendPage(sql::accounts::entries, params, *page, noSuch("account"));
}

Result<void> listBalances(const Context& context)
{
    static constexpr std::array kFilters{Filter{"customerId"}};
    if (namesKey(context.request))
        return findOperation(context);
    const auto page = context.page({context.route.path.substr(1), List::Cursor::Position, kFilters});
    if (!page)
        return page.error();
    db::Params params;
    params.add(context.merchantId()).add(page->number).add(page->limit + 1);
    if (const auto customer = context.request.queryValues("customerId"); !customer.empty())
        return context.sendPage(sql::accounts::wallets, params.add(customer.front()), *page, noSuchPath());
    return context.sendPage(sql::accounts::balances, params, *page, noSuchPath());
}

} // namespace tekil::api

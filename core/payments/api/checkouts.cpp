#include "core/payments/api/checkouts.h"

#include "core/payments/pipeline/provider_load.h"
#include "core/providers/adapters.h"
#include "sql_queries.h"

namespace tekil::api {

namespace {

// Of stages.checkout_providers, which has them for the requested provider and then for the fallback.
enum ProviderColumn : std::uint8_t { Id, Name, Kind, Url, Methods, FallbackColumns };

// The address at which the merchant reached this engine. Empty if the Host header is not a plain host and port.
std::string originOf(const Context& context)
{
    constexpr std::string_view kHostCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:[]";
    constexpr std::size_t kLongestHost = 260;
    const std::string* host = context.request.headers.find("Host");
    const std::string* forwarded = context.request.headers.find("X-Forwarded-Proto");
    if (!host || host->empty() || host->size() > kLongestHost
        || host->find_first_not_of(kHostCharacters) != std::string::npos)
        return "";
    return (context.services.servesTls || (forwarded && *forwarded == "https") ? "https://" : "http://") + *host;
}

void addSettings(operations::Request& request, const db::Rows& rows, int row, int first)
{
    request.checkout->engineUrl = rows.optionalText(row, first + Url).value_or("");
    request.checkout->paymentMethods = rows.optionalText(row, first + Methods).value_or("");
}

bool isTaken(const operations::Request& request, std::string_view providerKind)
{
    return providers::checkSubject(providerKind, {.kind = request.kind,
                                                  .operationId = {},
                                                  .amount = request.amount,
                                                  .invoiceId = request.invoiceId,
                                                  .buyer = request.buyer,
                                                  .checkout = *request.checkout})
        .ok();
}

// A request that is wrong for the default provider stays wrong during an outage.
void fallBackIfNeeded(const operations::Context& engine, operations::Request& request, const db::Rows& rows, int row)
{
    const auto fallback = rows.optionalInt64(row, FallbackColumns + Id);
    if (!fallback || !refusalIfClosed(engine, rows.int64(row, Id), request.kind)
        || refusalIfClosed(engine, *fallback, request.kind) || !isTaken(request, rows.text(row, Kind)))
        return;
    operations::Request other = request;
    other.provider = rows.text(row, FallbackColumns + Name);
    other.checkout->page.customer.clear(); // only the default provider knows it
    addSettings(other, rows, row, FallbackColumns);
    if (isTaken(other, rows.text(row, FallbackColumns + Kind)))
        request = std::move(other);
}

} // namespace

Result<void> submitCheckout(const Context& context, operations::Submission checkout)
{
    db::Arguments item;
    item.set("merchant", checkout.merchantId).set("provider", checkout.request.provider);
    item.set("origin", originOf(context)).set("is_manual", checkout.request.checkout->isManual);
    auto onRow = [checkout = std::move(checkout), &pipeline = context.services.pipeline](auto&, const db::Rows& rows,
                                                                                         int row) mutable {
        addSettings(checkout.request, rows, row, 0);
        fallBackIfNeeded(pipeline.context(), checkout.request, rows, row);
        pipeline.submit(std::move(checkout));
        return Result<void>();
    };
    return context.read({.query = {&sql::stages::checkoutProviders, item, db::Mode::Reads, std::move(onRow)}});
}

} // namespace tekil::api

#include "core/api/cached_payments.h"
#include "core/api/handlers.h"
#include "core/api/idempotency_key.h"
#include "core/base/json.h"
#include "core/payments/request.h"

namespace tekil::api {

using operations::Status;

namespace {

std::string withRefunds(const Status& view)
{
    std::string body = view.body;
    if (view.refundedAmount)
        body.insert(body.size() - 1, ",\"refundedAmount\":" + quoteJson(*view.refundedAmount));
    return body;
}

// By its id or by its idempotency key. Unlike other reads, these are batched, because clients poll them.
Result<void> sendPayment(const Context& context, std::optional<Uuid> id, std::optional<std::string> key)
{
    const auto onView = [exchange = context.exchange](const Result<std::optional<Status>>& view) {
        if (!view)
            exchange.refuse(view.error());
        else if (const auto& payment = *view)
            exchange.reply(http::jsonResponse(200, withRefunds(*payment)));
        else
            exchange.refuse(noSuch("payment"));
    };
    context.services.pipeline.lookUp({context.merchantId(), OperationKind::Charge, id, std::move(key), onView});
    return {};
}

} // namespace

Result<void> createPayment(const Context& context)
{
    auto payment = payments::readPaymentRequest(context.request.body);
    if (!payment)
        return payment.error();
    const Sha256 hash = payments::canonicalHash(*payment);
    operations::Submission submission{.merchantId = context.merchantId(),
                                      .key = context.key(),
                                      .request = *std::move(payment),
                                      .hash = hash,
                                      .wait = context.wait(),
                                      .onResponse = context.onResponse("/payments")};
    const Services& services = context.services;
    if (services.cache != nullptr)
        submitThroughCache(*services.cache, services.pipeline, std::move(submission), std::string(context.apiKey));
    else
        services.pipeline.submit(std::move(submission));
    return {};
}

Result<void> getPayment(const Context& context)
{
    const auto id = Uuid::fromText(context.path("{operationId}"));
    return id ? sendPayment(context, *id, std::nullopt) : noSuch("payment");
}

Result<void> findPayment(const Context& context)
{
    const auto keys = context.request.queryValues("idempotencyKey");
    if (keys.size() != 1 || context.request.query.size() != 1)
        return Error{ErrorCode::RequestInvalid, "send one query parameter: idempotencyKey=<key>"};
    const auto key = readIdempotencyKey(keys);
    return key ? sendPayment(context, std::nullopt, *key) : key.error();
}

} // namespace tekil::api

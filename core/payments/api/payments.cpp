#include "core/payments/api/cached_payments.h"
#include "core/payments/api/checkouts.h"
#include "core/payments/api/handlers.h"
#include "core/payments/api/key_lookup.h"

namespace tekil::api {

using operations::Status;

namespace {

// By its id or by its idempotency key. Unlike other reads, these are batched, because clients poll them.
Result<void> sendPayment(const Context& context, std::optional<Uuid> id, std::optional<std::string> key)
{
    const auto onView = [exchange = context.exchange, key](const Result<std::optional<Status>>& view) {
        if (!view)
            exchange.refuse(view.error());
        else if (const auto& payment = *view)
            exchange.reply(http::jsonResponse(200, currentJson(payment->body, payment->refundedAmount,
                                                               exchange.pipeline.context().options.secretsKey)));
        else if (key)
            sendByKey(exchange, *key, "payments");
        else
            exchange.refuse(noSuch("payment"));
    };
    context.services.pipeline.lookUp({context.merchantId(), OperationKind::Charge, id, std::move(key), onView});
    return {};
}

// The response is the payment, and so is its Location.
Result<void> submitStep(const Context& context, OperationKind kind)
{
    auto step = payments::readStepRequest(context.request.body, kind);
    if (!step)
        return step.error();
    const auto payment = Uuid::fromText(context.path("{operationId}"));
    if (!payment)
        return noSuch("payment");
    const auto respond = [id = *payment, send = context.onResponse("/payments")](operations::Response response) {
        response.operationId = id;
        send(std::move(response));
    };
    return context.submit({context.merchantId(), context.key(), *payment, *std::move(step)}, respond);
}

} // namespace

Result<void> createPayment(const Context& context)
{
    auto payment = payments::readPaymentRequest(context.request.body);
    if (!payment)
        return payment.error();
    const Sha256 hash = payments::canonicalHash(*payment);
    const Money amount = payment->amount;
    operations::Submission submission{.merchantId = context.merchantId(),
                                      .key = context.key(),
                                      .request = *std::move(payment),
                                      .hash = hash,
                                      .wait = context.wait(),
                                      .onResponse = context.onResponse("/payments", amount)};
    if (submission.request.checkout) // its response is never cached
        return submitCheckout(context, std::move(submission));
    const Services& services = context.services;
    if (services.cache != nullptr)
        submitThroughCache(*services.cache, services.pipeline, std::move(submission), std::string(context.apiKey));
    else
        services.pipeline.submit(std::move(submission));
    return {};
}

Result<void> capturePayment(const Context& context)
{
    return submitStep(context, OperationKind::Capture);
}

Result<void> cancelPayment(const Context& context)
{
    return submitStep(context, OperationKind::Cancellation);
}

Result<void> getPayment(const Context& context)
{
    const auto id = Uuid::fromText(context.path("{operationId}"));
    return id ? sendPayment(context, *id, std::nullopt) : noSuch("payment");
}

Result<void> findPayment(const Context& context)
{
    if (!namesKey(context.request))
        return search(context);
    const auto key = readKeyParameter(context.request);
    return key ? sendPayment(context, std::nullopt, *key) : key.error();
}

} // namespace tekil::api

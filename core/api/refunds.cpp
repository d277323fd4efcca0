#include "core/api/handlers.h"
#include "core/refunds/refund_submission.h"
#include "sql_queries.h"

namespace tekil::api {

Result<void> createRefund(const Context& context)
{
    auto refund = payments::readRefundRequest(context.request.body);
    if (!refund)
        return refund.error();
    const auto payment = Uuid::fromText(context.path("{operationId}"));
    if (!payment)
        return noSuch("payment");
    return context.onStoredPayment([key = context.key(), id = *payment, request = *std::move(refund),
                                    wait = context.wait(),
                                    respond = context.onResponse("/payments/" + payment->text() + "/refunds")](
                                       db::Connection& connection, const Exchange& exchange) -> Result<void> {
        auto found = refunds::submissionOf(connection, exchange.merchant.id, key, id, request);
        if (!found)
            return found.error();
        if (auto* submission = std::get_if<operations::Submission>(&*found)) {
            submission->wait = wait;
            submission->onResponse = respond;
            exchange.pipeline.submit(std::move(*submission));
        } else {
            respond(std::get<operations::Response>(*found));
        }
        return {};
    });
}

Result<void> getRefund(const Context& context)
{
    const Error missing = noSuch("refund of this payment");
    const auto payment = Uuid::fromText(context.path("{operationId}"));
    const auto refund = Uuid::fromText(context.path("{refundId}"));
    if (!payment || !refund)
        return missing;
    return context.sendObject(sql::refunds::lookUp, db::Params().add(context.merchantId()).add(*payment).add(*refund),
                              missing);
}

Result<void> listRefunds(const Context& context)
{
    const auto page = context.page({"refunds", List::Cursor::Id});
    if (!page)
        return page.error();
    const auto payment = Uuid::fromText(context.path("{operationId}"));
    if (!payment)
        return noSuch("payment");
    db::Params params;
    params.add(context.merchantId()).add(*payment).add(page->after).add(page->limit + 1);
    return context.sendPage(sql::refunds::page, params, *page, noSuch("payment"));
}

} // namespace tekil::api

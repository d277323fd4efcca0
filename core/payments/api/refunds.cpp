#include "core/payments/api/handlers.h"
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
    return context.submit({context.merchantId(), context.key(), *payment, *std::move(refund)},
                          context.onResponse("/payments/" + payment->text() + "/refunds"));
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

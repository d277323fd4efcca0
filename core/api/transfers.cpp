#include "core/api/handlers.h"
#include "core/payments/transfer.h"
#include "sql_queries.h"

namespace tekil::api {

Result<void> createTransfer(const Context& context)
{
    auto request = payments::readTransferRequest(context.request.body);
    if (!request)
        return request.error();
    const payments::Transfer transfer{
        .merchantId = context.merchantId(), .key = context.key(), .request = *std::move(request)};
    return context.onStoredPayment([transfer, respond = context.onResponse("/transfers")](
                                       db::Connection& connection, const Exchange& exchange) -> Result<void> {
        auto response = payments::makeTransfer(connection, transfer, exchange.pipeline.context().options.instance);
        if (!response)
            return response.error();
        if (response->kind == operations::Response::Kind::Final && !response->replayed)
            exchange.pipeline.context().watch.rememberImmediate(transfer.id);
        respond(*std::move(response));
        return {};
    });
}

Result<void> getTransfer(const Context& context)
{
    return context.sendById(sql::transfers::lookUp, "{transferId}", "transfer");
}

} // namespace tekil::api

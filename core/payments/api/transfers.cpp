#include "core/payments/api/handlers.h"
#include "core/payments/requests/transfer.h"
#include "sql_queries.h"

namespace tekil::api {

Result<void> createTransfer(const Context& context)
{
    auto request = payments::readTransferRequest(context.request.body);
    if (!request)
        return request.error();
    const payments::Transfer transfer{
        .merchantId = context.merchantId(), .key = context.key(), .request = *std::move(request)};
    operations::Context& engine = context.services.pipeline.context();
    const auto onRow =
        [&engine, merchantId = transfer.merchantId, key = transfer.key,
         respond = context.onResponse("/transfers", transfer.request.amount)](auto&, const db::Rows& rows, int row) {
            const operations::Response response = payments::transferResponse(rows, row);
            if (response.kind == operations::Response::Kind::Final && !response.replayed)
                engine.watch.rememberImmediate(response.operationId);
            if (response.replayed || response.kind == operations::Response::Kind::Mismatch)
                engine.events.note(merchantId, key, response.operationId, response.replayed ? "replay" : "mismatch");
            respond(response);
            return Result<void>();
        };
    return context.write(
        {.query = {&sql::transfers::make, argumentsOf(transfer, engine.options.instance), db::Mode::Writes, onRow},
         .placement = {.subject = std::hash<std::string>()(transfer.request.reference)}});
}

Result<void> getTransfer(const Context& context)
{
    return context.sendById(sql::transfers::lookUp, "{transferId}", "transfer");
}

} // namespace tekil::api

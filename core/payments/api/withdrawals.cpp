#include "core/payments/api/handlers.h"
#include "core/payments/requests/outgoing_request.h"
#include "sql_queries.h"

namespace tekil::api {

Result<void> createWithdrawal(const Context& context)
{
    auto request = payments::readWithdrawalRequest(context.request.body);
    if (!request)
        return request.error();
    const Sha256 hash = payments::withdrawalHash(*request);
    const Money amount = request->amount;
    context.services.pipeline.submit({.merchantId = context.merchantId(),
                                      .key = context.key(),
                                      .request = *std::move(request),
                                      .hash = hash,
                                      .wait = context.wait(),
                                      .onResponse = context.onResponse("/withdrawals", amount)});
    return {};
}

Result<void> getWithdrawal(const Context& context)
{
    return context.sendById(sql::withdrawals::lookUp, "{withdrawalId}", "withdrawal");
}

} // namespace tekil::api

#include "core/api/handlers.h"
#include "sql_queries.h"

namespace tekil::api {

Result<void> getDispute(const Context& context)
{
    return context.sendById(sql::disputes::lookUp, "{disputeId}", "dispute");
}

Result<void> listDisputes(const Context& context)
{
    auto page = pageOf(context.request.query, {"status", "operationId"});
    if (!page)
        return page.error();
    const std::optional<std::string> status = page->filters["status"], payment = page->filters["operationId"];
    if (status && status != "Open" && status != "Won" && status != "Lost" && status != "Voided")
        return Error{ErrorCode::RequestInvalid, "status: must be Open, Won, Lost or Voided"};
    const auto paymentId = Uuid::fromText(payment.value_or(""));
    if (payment && !paymentId)
        return Error{ErrorCode::RequestInvalid, "operationId: must be a UUID"};
    db::Params params;
    params.add(context.merchantId()).add(page->after).add(page->limit + 1).add(status);
    params.add(paymentId ? std::optional(*paymentId) : std::nullopt);
    return context.sendPage("disputes", sql::disputes::page, params, *page, noSuch("dispute"));
}

} // namespace tekil::api

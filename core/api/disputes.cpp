#include "core/api/disputes.h"

#include "core/api/paging.h"
#include "sql_queries.h"

namespace tekil::api {

namespace {

Error noDispute()
{
    return {ErrorCode::NotFound, "this merchant has no such dispute"};
}

} // namespace

Result<std::string> readDispute(db::Connection& connection, std::int64_t merchantId, std::string_view dispute)
{
    const auto id = Uuid::fromText(dispute);
    if (!id)
        return noDispute();
    const auto rows = connection.run(sql::disputes::lookUp, db::Params().add(merchantId).add(*id), db::Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->count() == 0 ? Result<std::string>(noDispute()) : std::string(rows->text(0, 0));
}

Result<std::string> listDisputes(db::Connection& connection, std::int64_t merchantId, const http::Query& query)
{
    auto page = pageOf(query, {"status", "operationId"});
    if (!page)
        return page.error();
    const std::optional<std::string> status = page->filters["status"], payment = page->filters["operationId"];
    if (status && status != "Open" && status != "Won" && status != "Lost" && status != "Voided")
        return Error{ErrorCode::RequestInvalid, "status: must be Open, Won, Lost or Voided"};
    const auto paymentId = Uuid::fromText(payment.value_or(""));
    if (payment && !paymentId)
        return Error{ErrorCode::RequestInvalid, "operationId: must be a UUID"};
    db::Params params;
    params.add(merchantId).add(page->after).add(page->limit + 1).add(status);
    params.add(paymentId ? std::optional(*paymentId) : std::nullopt);
    return listOf("disputes", connection.run(sql::disputes::page, params, db::Mode::Reads), *page, noDispute());
}

} // namespace tekil::api

#include "core/payments/transfer.h"

#include "sql_queries.h"

namespace tekil::payments {

Result<operations::Response> makeTransfer(db::Connection& connection, const Transfer& transfer, Uuid instance)
{
    using operations::refused, operations::Response;
    const TransferRequest& request = transfer.request;
    const Sha256 hash = canonicalHash(request);
    db::Params params;
    params.add(transfer.merchantId).add(transfer.key).add(transfer.id).add(operations::kHashVersion);
    params.add(std::span<const std::uint8_t>(hash)).add(request.reference);
    params.add(request.fromAccountId).add(request.toAccountId);
    params.add(request.amount.minor()).add(request.amount.currency().code());
    params.add(request.description).add(request.metadata).add(instance);
    const auto rows = connection.run(sql::transfers::make, params);
    if (!rows)
        return rows.error();

    const std::string_view outcome = rows->text(0, 0);
    const Uuid first = rows->optionalUuid(0, 1).value_or(Uuid());
    const std::string body(rows->optionalText(0, 3).value_or(""));
    if (outcome == "done" || outcome == "replay")
        return Response{.kind = Response::Kind::Final,
                        .status = static_cast<int>(rows->int64(0, 2)),
                        .body = body,
                        .replayed = outcome == "replay",
                        .operationId = first};
    if (outcome == "key_refused")
        return refused(ErrorCode::KeyInvalid, body);
    if (outcome == "no_account")
        return refused(ErrorCode::NotFound, body + ": this merchant has no such account");
    if (outcome == "other_currency")
        return refused(ErrorCode::CurrencyInvalid, "currency: is not the currency of " + body);
    if (outcome == "above_limit")
        return refused(ErrorCode::AmountInvalid, "amount: above this merchant's limit for one payment");
    if (outcome == "reference_used")
        return Response{.kind = Response::Kind::Duplicate, .operationId = first};
    return Response{.kind = outcome == "expired" ? Response::Kind::Expired : Response::Kind::Mismatch,
                    .operationId = first};
}

} // namespace tekil::payments

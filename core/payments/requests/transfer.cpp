#include "core/payments/requests/transfer.h"

namespace tekil::payments {

db::Arguments argumentsOf(const Transfer& transfer, Uuid instance)
{
    const TransferRequest& request = transfer.request;
    db::Arguments item;
    item.set("merchant", transfer.merchantId).set("key", transfer.key).set("id", transfer.id).set("instance", instance);
    item.set("hash", canonicalHash(request)).set("hash_version", operations::kHashVersion);
    item.set("reference", request.reference).set("source", request.fromAccountId).set("target", request.toAccountId);
    item.set("amount", request.amount.minor()).set("currency", request.amount.currency().code());
    return item.set("description", request.description).set("metadata", request.metadata);
}

operations::Response transferResponse(const db::Rows& rows, int row)
{
    using operations::refused, operations::Response;
    enum Column : std::uint8_t { Outcome, First, Status, Body };
    const std::string_view outcome = rows.text(row, Outcome);
    const Uuid first = rows.optionalUuid(row, First).value_or(Uuid());
    const std::string body(rows.optionalText(row, Body).value_or(""));
    if (outcome == "done" || outcome == "replay")
        return Response{.kind = Response::Kind::Final,
                        .status = static_cast<int>(rows.int64(row, Status)),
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

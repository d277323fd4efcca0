#include "core/payments/requests/follow_up.h"

namespace tekil::payments {

db::Arguments FollowUp::arguments() const
{
    const auto* refund = std::get_if<RefundRequest>(&request);
    db::Arguments item;
    item.set("merchant", merchantId).set("payment", paymentId).set("key", key).set("is_refund", refund != nullptr);
    item.set("reason", refund ? refund->reason : std::nullopt).set("is_full", refund != nullptr && !refund->amountText);
    return item.set("metadata", refund ? refund->metadata : std::nullopt);
}

std::variant<operations::Submission, operations::Response> FollowUp::resolve(const db::Rows& rows, int row) const
{
    using operations::refused, operations::Response;
    enum Column : std::uint8_t {
        IsAllowed,
        Code,
        Amount,
        Provider,
        Account,
        Type,
        Invoice,
        IsNumber,
        Earlier,
        ItsAmount,
        Refundable,
        IsKeyUsed
    };
    if (!rows.boolean(row, IsAllowed))
        return refused(ErrorCode::Forbidden,
                       "API refunds are off for this merchant; operators request them in the console, or an "
                       "administrator turns them on with `tekild admin merchant refunds --on`");
    if (rows.isNull(row, Code))
        return refused(ErrorCode::NotFound, "this merchant has no such payment");
    const auto* refund = std::get_if<RefundRequest>(&request);
    const auto currency = Currency::fromCode(rows.text(row, Code));
    if (!currency)
        return Response{.error = currency.error()};
    const bool isFull = refund != nullptr && !refund->amountText;
    const std::int64_t refundable = rows.optionalInt64(row, Refundable).value_or(0);
    const Money whole(refundable > 0 ? refundable : rows.int64(row, Amount), *currency);
    const auto amount = std::visit([&whole](const auto& each) { return amountOf(each, whole); }, request);
    if (!amount)
        return Response{.error = amount.error()};
    if (const auto earlier = rows.optionalUuid(row, Earlier)) {
        const bool isSame = !rows.isNull(row, ItsAmount) && (isFull || rows.int64(row, ItsAmount) == amount->minor());
        return Response{.kind = isSame ? Response::Kind::Expired : Response::Kind::Mismatch, .operationId = *earlier};
    }
    if (isFull && refundable <= 0 && !rows.boolean(row, IsKeyUsed))
        return rows.isNull(row, Refundable)
                   ? refused(ErrorCode::NotRefundable, "only a Completed payment can be refunded")
                   : refused(ErrorCode::RefundExceeds, "nothing is left to refund, counting open refunds and disputes");
    return operations::Submission{
        .merchantId = merchantId,
        .key = key,
        .request = {.invoiceId = std::string(rows.text(row, Invoice)),
                    .invoiceIsNumber = rows.boolean(row, IsNumber),
                    .amount = *amount,
                    .accountId = rows.int64(row, Account),
                    .paymentType = std::string(rows.text(row, Type)),
                    .description = refund ? refund->reason : std::nullopt,
                    .provider = std::string(rows.text(row, Provider)),
                    .kind = refund ? OperationKind::Refund : std::get<StepRequest>(request).kind,
                    .paymentId = paymentId,
                    .metadata = refund ? refund->metadata : std::nullopt,
                    .isFullRefund = isFull},
        .hash = std::visit([&](const auto& each) { return canonicalHash(each, paymentId.text(), *amount); }, request)};
}

} // namespace tekil::payments

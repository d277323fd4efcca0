#include "core/refunds/refund_submission.h"

#include "sql_queries.h"

namespace tekil::refunds {

namespace {

using operations::Response;
using operations::Submission;

// Of refunds.target.
enum Column : std::uint8_t {
    IsAllowed,
    CurrencyCode,
    Provider,
    Account,
    Type,
    Invoice,
    IsNumber,
    Earlier,
    EarlierAmount
};

} // namespace

Result<std::variant<Submission, Response>> submissionOf(db::Connection& connection, std::int64_t merchantId,
                                                        const std::string& key, Uuid paymentId,
                                                        const payments::RefundRequest& refund)
{
    using Found = std::variant<Submission, Response>;
    const auto rows = connection.run(
        sql::refunds::target,
        db::Params().add(merchantId).add(paymentId).add(key).add(refund.reason).add(refund.metadata), db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0 || !rows->boolean(0, IsAllowed))
        return Error{ErrorCode::Forbidden,
                     "API refunds are off for this merchant; operators request them in the console"};
    if (rows->isNull(0, CurrencyCode))
        return Error{ErrorCode::NotFound, "this merchant has no such payment"};
    const auto currency = Currency::fromCode(rows->text(0, CurrencyCode));
    const auto amount = currency ? amountOf(refund, *currency) : currency.error();
    if (!amount)
        return amount.error();
    if (const auto earlier = rows->optionalUuid(0, Earlier)) {
        const bool isSame = rows->optionalInt64(0, EarlierAmount) == amount->minor();
        return Found(
            Response{.kind = isSame ? Response::Kind::Expired : Response::Kind::Mismatch, .operationId = *earlier});
    }
    return Found(Submission{.merchantId = merchantId,
                            .key = key,
                            .request = {.invoiceId = std::string(rows->text(0, Invoice)),
                                        .invoiceIsNumber = rows->boolean(0, IsNumber),
                                        .amount = *amount,
                                        .accountId = rows->int64(0, Account),
                                        .paymentType = std::string(rows->text(0, Type)),
                                        .description = refund.reason,
                                        .provider = std::string(rows->text(0, Provider)),
                                        .kind = OperationKind::Refund,
                                        .paymentId = paymentId,
                                        .metadata = refund.metadata},
                            .hash = canonicalHash(refund, paymentId.text(), *amount)});
}

} // namespace tekil::refunds

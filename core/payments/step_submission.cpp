#include "core/payments/step_submission.h"

#include "sql_queries.h"

namespace tekil::payments {

Result<operations::Submission> submissionOf(db::Connection& connection, std::int64_t merchantId, const std::string& key,
                                            Uuid paymentId, const StepRequest& step)
{
    enum Column : std::uint8_t { CurrencyCode, Amount, Provider, Account, Type, Invoice, IsNumber };
    const auto rows = connection.run(sql::stages::target, db::Params().add(merchantId).add(paymentId), db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return Error{ErrorCode::NotFound, "this merchant has no such payment"};
    const auto currency = Currency::fromCode(rows->text(0, CurrencyCode));
    const auto amount = currency ? amountOf(step, Money(rows->int64(0, Amount), *currency)) : currency.error();
    if (!amount)
        return amount.error();
    return operations::Submission{.merchantId = merchantId,
                                  .key = key,
                                  .request = {.invoiceId = std::string(rows->text(0, Invoice)),
                                              .invoiceIsNumber = rows->boolean(0, IsNumber),
                                              .amount = *amount,
                                              .accountId = rows->int64(0, Account),
                                              .paymentType = std::string(rows->text(0, Type)),
                                              .provider = std::string(rows->text(0, Provider)),
                                              .kind = step.kind,
                                              .paymentId = paymentId},
                                  .hash = canonicalHash(step, paymentId.text(), *amount)};
}

} // namespace tekil::payments

#include "core/sandbox/dialects/reports.h"

#include "core/base/clock.h"
#include "core/base/money.h"
#include "core/sandbox/dialects/iyzico_dialect.h"

namespace tekil::sandbox {

namespace {

constexpr std::int64_t kIstanbulUs = 3 * 3'600'000'000;

struct Amounts {
    std::string gross, fee, net;
};

Amounts amountsOf(const BankEntry& entry, int refundSign)
{
    const bool isRefund = entry.operation.kind == BankKind::Refund;
    const std::int64_t gross = isRefund ? refundSign * entry.bookedMinor : entry.bookedMinor;
    const std::int64_t fee = isRefund ? 0 : gross / 50;
    const int exponent = entry.operation.currency.exponent();
    return {decimalFromMinor(gross, exponent), decimalFromMinor(fee, exponent),
            decimalFromMinor(gross - fee, exponent)};
}

// "2026-03-05 14:07:09"
std::string timeOf(std::int64_t us)
{
    const std::string text = rfc3339(us);
    return text.substr(0, 10) + " " + text.substr(11, 8);
}

std::string payoutOf(const BankPeriod& period)
{
    return std::to_string(period.startUs / 1'000'000);
}

} // namespace

std::string stripeReport(const BankBooks& books, const BankPeriod& period)
{
    std::string csv = csvLine({"balance_transaction_id", "created_utc", "available_on_utc", "currency", "gross", "fee",
                               "net", "reporting_category", "source_id", "payment_intent_id",
                               "payment_metadata[operation_id]", "automatic_payout_id",
                               "automatic_payout_effective_at_utc"});
    const std::string paidAt = timeOf(period.endUs - 1);
    for (const BankEntry* entry : books.bookedIn(period)) {
        if (!entry->merchantReference.starts_with("pi_"))
            continue;
        const BankOperation& operation = entry->operation;
        const bool isRefund = operation.kind == BankKind::Refund;
        const std::string number = std::to_string(entry->number());
        const Amounts amounts = amountsOf(*entry, -1);
        // A refund's row has its payment's intent and metadata.
        csv += csvLine({"txn_" + number, timeOf(entry->bookedAtUs), paidAt, operation.currency.code(), amounts.gross,
                        amounts.fee, amounts.net, nameOf(operation.kind), (isRefund ? "re_" : "ch_") + number,
                        entry->merchantReference, isRefund ? operation.originalOperationId : operation.operationId,
                        "po_" + payoutOf(period), paidAt});
    }
    return csv;
}

std::string iyzicoReport(const BankBooks& books, const BankPeriod& period)
{
    std::string csv = csvLine({"transactionDate", "transactionType", "paymentId", "paymentTxId", "conversationId",
                               "basketId", "paidPrice", "transactionCurrency", "iyziCommissionFee",
                               "iyziCommissionRateAmount", "merchantPayoutAmount", "settlementCurrency",
                               "settlementReferenceCode", "settlementResolveDate"});
    for (const BankEntry* entry : books.bookedIn(period)) {
        const BankOperation& operation = entry->operation;
        const bool isRefund = operation.kind == BankKind::Refund;
        const BankEntry* charge = isRefund ? books.ofOperation(BankKind::Charge, operation.originalOperationId) : entry;
        if (entry->merchantReference != kIyzicoMark || !charge)
            continue;
        const Amounts amounts = amountsOf(*entry, 1);
        csv += csvLine({timeOf(entry->bookedAtUs + kIstanbulUs), isRefund ? "refund" : "auth",
                        std::to_string(charge->number()), iyzicoTransactionId(*entry), operation.operationId,
                        charge->operation.operationId, amounts.gross, operation.currency.code(), "0", amounts.fee,
                        amounts.net, operation.currency.code(), "R" + payoutOf(period), timeOf(period.endUs - 1)});
    }
    return csv;
}

} // namespace tekil::sandbox

#include "app/sandbox/dialects/reports.h"

#include "app/sandbox/dialects/iyzico_basket.h"
#include "app/sandbox/dialects/iyzico_dialect.h"
#include "core/base/clock.h"
#include "core/base/money.h"
#include "core/providers/stripe/stripe_amounts.h"

#include <algorithm>
#include <map>

namespace tekil::sandbox {

namespace {

constexpr std::int64_t kIstanbulUs = 3 * 3'600'000'000;

struct Amounts {
    std::string gross, fee, net;
};

Amounts amountsOf(const BankEntry& entry, std::int64_t gross, std::int64_t moreMinor = 0)
{
    const bool isRefund = entry.operation.kind == BankKind::Refund;
    const std::int64_t fee = isRefund ? 0 : gross / 50;
    const int exponent = entry.operation.currency.exponent();
    return {decimalFromMinor(gross + moreMinor, exponent), decimalFromMinor(fee, exponent),
            decimalFromMinor(gross + moreMinor - fee, exponent)};
}

// Stripe lists a partial capture as a charge of the whole hold, and a reversal of this rest.
std::int64_t releasedMinor(const BankEntry& entry)
{
    return entry.operation.amountMinor - entry.shownMinor();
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

constexpr std::int64_t kSecondsPerDay = 86'400;

std::int64_t numberOr(const http::Request& request, std::string_view name, std::int64_t otherwise)
{
    const auto number = minorFromDecimal(valueOf(request.query, name), 0);
    return number ? *number : otherwise;
}

struct StripeObject {
    std::string id, payout;
    std::int64_t created = 0;
    std::string json;
};

// In Stripe's units.
struct StripeAmounts {
    std::int64_t gross = 0, fee = 0;
};

StripeAmounts stripeAmountsOf(const BankEntry& entry)
{
    const auto units = providers::toStripeAmount(Money(entry.bookedMinor, entry.operation.currency));
    const std::int64_t gross = units ? *units : entry.bookedMinor;
    if (entry.operation.kind == BankKind::Refund)
        return {-gross, 0};
    return {gross, entry.bookedMinor / 50 * gross / entry.bookedMinor};
}

JsonWriter startStripeObject(const StripeObject& object, std::string_view type, std::string currency)
{
    for (char& letter : currency)
        letter = static_cast<char>(letter - 'A' + 'a');
    JsonWriter json;
    json.member("id", object.id).member("object", type).number("created", object.created).member("currency", currency);
    return json;
}

StripeObject transactionOf(StripeObject object, const std::string& currency, const StripeAmounts& amounts,
                           std::string_view category, const std::string& source)
{
    JsonWriter json = startStripeObject(object, "balance_transaction", currency);
    json.number("amount", amounts.gross).number("fee", amounts.fee).number("net", amounts.gross - amounts.fee);
    json.member("type", category == "payout_reversal" ? "payout_failure"
                        : category == "dispute"       ? "adjustment"
                                                      : category);
    json.member("reporting_category", category).member("status", "available");
    object.json = json.number("available_on", object.created).raw("source", source).take();
    return object;
}

struct StripeAccount {
    std::vector<StripeObject> transactions, payouts;
};

using Nets = std::map<std::pair<std::int64_t, std::string>, std::int64_t>; // by day and currency

std::string payoutId(std::int64_t day, const std::string& currency)
{
    return "po_" + std::to_string(day * kSecondsPerDay) + (currency == "TRY" ? "" : currency);
}

StripeObject manualPayoutOf(const BankEntry& entry)
{
    const BankOperation& operation = entry.operation;
    const std::int64_t createdUs = entry.bookedAtUs > 0 ? entry.bookedAtUs : wallClockUs();
    StripeObject payout{std::string(kStripePayoutMark) + std::to_string(entry.number()), {}, createdUs / 1'000'000, {}};
    JsonWriter json = startStripeObject(payout, "payout", std::string(operation.currency.code()));
    json.number("amount", providers::toStripeAmount(Money(operation.amountMinor, operation.currency)).value());
    json.boolean("automatic", false).member("reconciliation_status", "not_applicable");
    json.number("arrival_date", payout.created).member("balance_transaction", "txn_" + payout.id);
    json.member("destination", operation.destination.empty() ? "ba_default" : operation.destination);
    json.raw("metadata", JsonWriter().member("operation_id", operation.operationId).take());
    if (entry.status == BankStatus::Declined || entry.returnedAtUs > 0)
        json.member("status", "failed")
            .member("failure_code", entry.returnedAtUs > 0 ? "account_closed" : entry.declineCode);
    else
        json.member("status", entry.status == BankStatus::Booked ? "paid" : "pending");
    payout.json = json.take();
    return payout;
}

// A withdrawal lowers the automatic payout of its day, and its return raises that of the day of the return.
void addManualPayout(const BankEntry& entry, bool expands, StripeAccount& account, Nets& nets)
{
    const StripeObject payout = manualPayoutOf(entry);
    if (bootTime() >= entry.hiddenUntil)
        account.payouts.push_back(payout);
    if (!entry.isInBooks())
        return;
    const std::string currency(entry.operation.currency.code());
    const auto add = [&](const std::string& id, std::int64_t atUs, std::int64_t units, std::string_view category) {
        const std::int64_t created = atUs / 1'000'000, day = created / kSecondsPerDay;
        account.transactions.push_back(transactionOf({id, payoutId(day, currency), created, {}}, currency, {units, 0},
                                                     category, expands ? payout.json : quoteJson(payout.id)));
        nets[{day, currency}] += units;
    };
    const std::int64_t units = stripeAmountsOf(entry).gross;
    add("txn_" + payout.id, entry.bookedAtUs, -units, "payout");
    if (entry.returnedAtUs > 0)
        add("txn_failure_" + payout.id, entry.returnedAtUs, units, "payout_reversal");
}

std::string disputeIdOf(const BankEntry& payment)
{
    return "du_" + std::to_string(payment.number());
}

StripeObject disputeTransactionOf(const BankEntry& payment, const std::string& source)
{
    const std::string currency(payment.operation.currency.code());
    const std::int64_t created = payment.bookedAtUs / 1'000'000;
    return transactionOf({"txn_" + disputeIdOf(payment), payoutId(created / kSecondsPerDay, currency), created, {}},
                         currency, {-stripeAmountsOf(payment).gross, 0}, "dispute", source);
}

// A day that has ended is one payout in each currency, unless its refunds and withdrawals outweigh its charges.
StripeAccount stripeAccountOf(const BankBooks& books, bool expands)
{
    StripeAccount account;
    Nets nets;
    for (const BankEntry& entry : books.entries()) {
        if (entry.operation.kind == BankKind::Withdrawal && entry.merchantReference == kStripePayoutMark)
            addManualPayout(entry, expands, account, nets);
        if (!entry.isInBooks() || entry.operation.kind == BankKind::Withdrawal
            || !entry.merchantReference.starts_with("pi_"))
            continue;
        const std::string number = std::to_string(entry.number()), currency(entry.operation.currency.code());
        const std::int64_t created = entry.bookedAtUs / 1'000'000, day = created / kSecondsPerDay;
        const StripeAmounts amounts = stripeAmountsOf(entry);
        const StripeObject source{(amounts.gross < 0 ? "re_" : "ch_") + number, {}, created, {}};
        JsonWriter json = startStripeObject(source, entry.bookingType(), currency);
        json.number("amount", std::abs(amounts.gross)).member("status", "succeeded");
        json.member("payment_intent", entry.merchantReference);
        json.raw("metadata", JsonWriter().member("operation_id", entry.operation.operationId).take());
        const auto rest = providers::toStripeAmount(Money(releasedMinor(entry), entry.operation.currency));
        const std::int64_t released = rest ? *rest : 0;
        const std::string payout = payoutId(day, currency), object = expands ? json.take() : quoteJson(source.id);
        account.transactions.push_back(transactionOf({"txn_" + number, payout, created, {}}, currency,
                                                     {amounts.gross + released, amounts.fee}, entry.bookingType(),
                                                     object));
        if (released > 0)
            account.transactions.push_back(transactionOf({"txn_rest_" + number, payout, created, {}}, currency,
                                                         {-released, 0}, "partial_capture_reversal", object));
        nets[{day, currency}] += amounts.gross - amounts.fee;
        if (!entry.isDisputed())
            continue;
        account.transactions.push_back(
            disputeTransactionOf(entry, expands ? stripeDisputeJson(entry) : quoteJson(disputeIdOf(entry))));
        nets[{day, currency}] -= amounts.gross;
    }
    for (const auto& [key, net] : nets) {
        const auto& [day, currency] = key;
        StripeObject payout{payoutId(day, currency), {}, (day + 1) * kSecondsPerDay, {}};
        if (net <= 0 || payout.created > wallClockMs() / 1'000)
            continue;
        JsonWriter json = startStripeObject(payout, "payout", currency);
        json.number("amount", net).number("arrival_date", payout.created - 1).member("status", "paid");
        json.boolean("automatic", true).member("reconciliation_status", "completed");
        payout.json = json.member("balance_transaction", "txn_" + payout.id).take();
        account.transactions.push_back(transactionOf({"txn_" + payout.id, payout.id, payout.created, {}}, currency,
                                                     {-net, 0}, "payout",
                                                     expands ? payout.json : quoteJson(payout.id)));
        account.payouts.push_back(std::move(payout));
    }
    return account;
}

// Newest first.
http::Response stripePage(std::vector<StripeObject> objects, const http::Request& request)
{
    const std::string payout = valueOf(request.query, "payout"), after = valueOf(request.query, "starting_after");
    const std::int64_t from = numberOr(request, "created[gte]", 0), to = numberOr(request, "created[lt]", INT64_MAX);
    std::erase_if(objects, [&](const StripeObject& object) {
        return object.created < from || object.created >= to || (!payout.empty() && object.payout != payout);
    });
    std::ranges::stable_sort(objects, {}, &StripeObject::created);
    auto end = after.empty() ? objects.end() : std::ranges::find(objects, after, &StripeObject::id);
    std::string items;
    for (std::int64_t left = numberOr(request, "limit", 10); left > 0 && end != objects.begin(); --left)
        items += (items.empty() ? "" : ",") + (--end)->json;
    JsonWriter list;
    list.member("object", "list").boolean("has_more", end != objects.begin()).raw("data", "[" + items + "]");
    return http::jsonResponse(200, list.take());
}

struct IyzicoRow {
    const BankEntry* entry = nullptr;
    const BankEntry* charge = nullptr; // the entry itself, unless it is a refund
    ItemTransaction item;
};

std::vector<IyzicoRow> iyzicoRowsOf(const BankBooks& books, const BankPeriod& period)
{
    std::vector<IyzicoRow> rows;
    for (const BankEntry* entry : books.bookedIn(period))
        if (entry->merchantReference == kIyzicoMark)
            for (const ItemTransaction& item : itemTransactionsOf(*entry, entry->bookedMinor))
                rows.push_back({entry, entry->operation.kind == BankKind::Refund ? entry->payment : entry, item});
    return rows;
}

} // namespace

http::Response stripeBalanceTransactions(const BankBooks& books, const http::Request& request)
{
    const bool expands = std::ranges::any_of(request.query, [](const auto& parameter) {
        return parameter.first.starts_with("expand[") && parameter.second == "data.source";
    });
    return stripePage(stripeAccountOf(books, expands).transactions, request);
}

std::string stripeDisputeJson(const BankEntry& payment)
{
    const StripeObject dispute{disputeIdOf(payment), {}, payment.bookedAtUs / 1'000'000, {}};
    JsonWriter json = startStripeObject(dispute, "dispute", std::string(payment.operation.currency.code()));
    json.number("amount", stripeAmountsOf(payment).gross).boolean("livemode", false);
    json.member("charge", "ch_" + std::to_string(payment.number())).member("payment_intent", payment.merchantReference);
    json.member("status", "needs_response").member("reason", "fraudulent");
    json.raw("evidence_details", JsonWriter().number("due_by", payment.evidenceDueUs() / 1'000'000).take());
    json.raw("balance_transactions", "[" + disputeTransactionOf(payment, quoteJson(dispute.id)).json + "]");
    return json.take();
}

std::string stripePayoutJson(const BankEntry& withdrawal)
{
    return manualPayoutOf(withdrawal).json;
}

http::Response stripePayouts(const BankBooks& books, const http::Request& request)
{
    return stripePage(stripeAccountOf(books, false).payouts, request);
}

bool addIyzicoTransactions(JsonWriter& response, const BankBooks& books, const http::Request& request)
{
    constexpr std::int64_t kPageRows = 100;
    const auto day = parseDay(valueOf(request.query, "transactionDate"));
    const std::int64_t page = numberOr(request, "page", 0);
    if (!day || page < 1)
        return false;
    std::int64_t count = 0;
    std::string rows;
    for (const auto& [entry, charge, item] :
         iyzicoRowsOf(books, {{}, day->startUs - kIstanbulUs, day->endUs - kIstanbulUs})) {
        if (count++ / kPageRows != page - 1)
            continue;
        const Amounts amounts = amountsOf(*entry, item.paidMinor);
        const std::string_view currency = entry->operation.currency.code();
        JsonWriter row;
        row.member("transactionType", charge == entry ? "PAYMENT" : "REFUND");
        row.member("paymentPhase", charge->hasHeld ? "POST_AUTH" : "AUTH");
        row.member("transactionDate", timeOf(entry->bookedAtUs + kIstanbulUs)).number("transactionStatus", 2);
        row.number("paymentId", charge->number()).raw("paymentTxId", item.id);
        row.member("conversationId", entry->operation.operationId).member("basketId", charge->operation.operationId);
        row.number("installment", charge->instalments).raw("price", decimalFromMinor(item.priceMinor, 2));
        row.raw("paidPrice", amounts.gross).member("transactionCurrency", currency);
        row.number("iyzicoFee", 0).raw("iyzicoCommission", amounts.fee).raw("merchantPayoutAmount", amounts.net);
        rows += (rows.empty() ? "" : ",") + row.member("settlementCurrency", currency).take();
    }
    response.number("currentPage", page).number("totalPageCount", (count + kPageRows - 1) / kPageRows);
    response.raw("transactions", "[" + rows + "]");
    return true;
}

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
        const Amounts amounts = amountsOf(*entry, isRefund ? -entry->bookedMinor : entry->bookedMinor,
                                          releasedMinor(*entry));
        // A refund's row has its payment's intent and metadata.
        csv += csvLine({"txn_" + number, timeOf(entry->bookedAtUs), paidAt, operation.currency.code(), amounts.gross,
                        amounts.fee, amounts.net, entry->bookingType(), (isRefund ? "re_" : "ch_") + number,
                        entry->merchantReference, isRefund ? operation.originalOperationId : operation.operationId,
                        "po_" + payoutOf(period), paidAt});
        const auto deduct = [&](const std::string& id, std::int64_t minor, std::string_view category,
                                const std::string& source) {
            const std::string amount = Money(-minor, operation.currency).decimal();
            csv += csvLine({id, timeOf(entry->bookedAtUs), paidAt, operation.currency.code(), amount, "0", amount,
                            category, source, entry->merchantReference, operation.operationId, "po_" + payoutOf(period),
                            paidAt});
        };
        if (releasedMinor(*entry) != 0)
            deduct("txn_rest_" + number, releasedMinor(*entry), "partial_capture_reversal", "ch_" + number);
        if (entry->isDisputed())
            deduct("txn_" + disputeIdOf(*entry), entry->bookedMinor, "dispute", disputeIdOf(*entry));
    }
    return csv;
}

std::string iyzicoReport(const BankBooks& books, const BankPeriod& period)
{
    std::string csv = csvLine({"transactionDate", "transactionType", "paymentId", "paymentTxId", "conversationId",
                               "basketId", "paidPrice", "transactionCurrency", "iyziCommissionFee",
                               "iyziCommissionRateAmount", "merchantPayoutAmount", "settlementCurrency",
                               "settlementReferenceCode", "settlementResolveDate", "installment"});
    const auto add = [&](const IyzicoRow& row, std::string_view type, const Amounts& amounts) {
        const BankOperation& operation = row.entry->operation;
        csv += csvLine({timeOf(row.entry->bookedAtUs + kIstanbulUs), type, std::to_string(row.charge->number()),
                        row.item.id, operation.operationId, row.charge->operation.operationId, amounts.gross,
                        operation.currency.code(), "0", amounts.fee, amounts.net, operation.currency.code(),
                        "R" + payoutOf(period), timeOf(period.endUs - 1), std::to_string(row.charge->instalments)});
    };
    for (const IyzicoRow& row : iyzicoRowsOf(books, period)) {
        const BankEntry& entry = *row.entry;
        const Amounts amounts = amountsOf(entry, row.item.paidMinor);
        add(row, entry.operation.kind == BankKind::Refund ? "refund" : entry.hasHeld ? "postauth" : "auth", amounts);
        if (entry.isDisputed())
            add(row, "chargeback", {amounts.gross, "0", amounts.gross});
    }
    return csv;
}

} // namespace tekil::sandbox

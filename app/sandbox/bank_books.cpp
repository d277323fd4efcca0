#include "app/sandbox/bank_books.h"

#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/base/money.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <limits>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

namespace tekil::sandbox {

namespace {

std::int64_t after(std::int64_t atUs, std::chrono::milliseconds lifetime)
{
    return atUs + std::chrono::microseconds(lifetime).count();
}

// Why a capture or cancellation cannot act on the payment; "": it can.
std::string_view conflictOf(const BankOperation& operation, const BankEntry& payment, std::int64_t atUs)
{
    const bool isCapture = operation.kind == BankKind::Capture;
    switch (payment.statusAt(atUs)) {
    case BankStatus::Booked: return "already_captured";
    case BankStatus::Canceled: return "already_canceled";
    case BankStatus::Expired: return "expired";
    case BankStatus::Declined:
    case BankStatus::Pending: return "not_authorized";
    case BankStatus::Awaiting: return isCapture ? "not_authorized" : "";
    case BankStatus::Authorized: break;
    }
    return isCapture && operation.amountMinor > payment.shownMinor() ? "exceeds_authorization" : "";
}

// The charge that it is or gives back, in its currency: a code has three letters, so no two of these are alike.
std::string chargeOf(const BankOperation& operation)
{
    return std::string(operation.currency.code())
           + (isPayment(operation.kind) ? operation.operationId : operation.originalOperationId);
}

// RFC 4180: quoted where it must be.
std::string csvField(std::string_view text)
{
    if (text.find_first_of(",\"\r\n") == std::string_view::npos)
        return std::string(text);
    std::string out = "\"";
    for (const char c : text) {
        out += c;
        if (c == '"')
            out += '"';
    }
    return out + '"';
}

struct Total {
    std::int64_t count = 0;
    Money sum;
};

// A line of the settlement file.
struct SettledRow {
    std::int64_t atUs = 0;
    const BankEntry* entry = nullptr;
    std::string_view type;
    std::int64_t minor = 0;
};

std::vector<SettledRow> rowsOf(const std::deque<BankEntry>& entries, const BankPeriod& period)
{
    std::vector<SettledRow> rows;
    for (const BankEntry& entry : entries) {
        if (!entry.isInBooks())
            continue;
        rows.push_back({entry.bookedAtUs, &entry, entry.bookingType(),
                        isPayment(entry.operation.kind) ? entry.bookedMinor : -entry.bookedMinor});
        if (entry.isDisputed())
            rows.push_back({entry.bookedAtUs, &entry, "chargeback", -entry.bookedMinor});
        if (entry.returnedAtUs > 0)
            rows.push_back({entry.returnedAtUs, &entry, "withdrawal_return", entry.bookedMinor});
    }
    std::erase_if(rows, [&](const SettledRow& row) { return row.atUs < period.startUs || row.atUs >= period.endUs; });
    std::ranges::stable_sort(rows, {}, &SettledRow::atUs);
    return rows;
}

} // namespace

std::string csvLine(std::initializer_list<std::string_view> fields)
{
    std::string out;
    for (const std::string_view field : fields)
        out += (out.empty() ? "" : ",") + csvField(field);
    return out + "\r\n";
}

std::size_t BankEntry::number() const
{
    return std::stoul(reference.substr(reference.find('-') + 1));
}

bool BankEntry::hasSavedMethod() const
{
    return operation.page.savesMethod && (status == BankStatus::Booked || status == BankStatus::Authorized);
}

std::string BankEntry::savedCustomer() const
{
    return operation.page.customer.empty() ? "cus_saved_" + std::to_string(number()) : operation.page.customer;
}

std::string_view statusOf(const BankEntry& entry)
{
    const BankKind kind = entry.operation.kind;
    switch (entry.statusAt(wallClockUs())) {
    case BankStatus::Booked:
        if (kind == BankKind::Withdrawal)
            return entry.returnedAtUs > 0 ? "returned" : "paid";
        return kind == BankKind::Refund ? "refunded" : kind == BankKind::Cancellation ? "canceled" : "captured";
    case BankStatus::Declined: return "declined";
    case BankStatus::Pending: return "pending";
    case BankStatus::Awaiting: return "awaiting_customer";
    case BankStatus::Authorized: return "authorized";
    case BankStatus::Canceled: return "canceled";
    case BankStatus::Expired: return "expired";
    }
    return "";
}

std::string entryJson(const BankEntry& entry)
{
    const BankOperation& operation = entry.operation;
    const std::string_view status = statusOf(entry);
    JsonWriter json;
    json.member("providerReference", (endsHold(operation.kind) && entry.payment ? *entry.payment : entry).reference)
        .member("operationId", operation.operationId)
        .member("status", status)
        .member("amount", decimalFromMinor(entry.shownMinor(), operation.currency.exponent()))
        .member("currency", operation.currency.code());
    if (status == "awaiting_customer")
        json.member("redirectUrl", operation.page.url).member("expiresAt", rfc3339(entry.untilUs));
    if (status == "authorized")
        json.member("authorizedUntil", rfc3339(entry.untilUs));
    if (status == "returned")
        json.member("returnCode", "account_closed");
    if (entry.hasSavedMethod())
        json.raw("paymentMethod",
                 JsonWriter().member("token", entry.savedToken()).member("customer", entry.savedCustomer()).take());
    if (entry.status == BankStatus::Declined)
        json.member("declineCode", entry.declineCode);
    else
        json.null("declineCode");
    return json.take();
}

std::string disputeJson(const BankEntry& payment)
{
    const BankOperation& operation = payment.operation;
    return JsonWriter()
        .member("providerReference", payment.reference)
        .member("operationId", operation.operationId)
        .member("status", "disputed")
        .member("disputeReference", "DSP-" + std::to_string(payment.number()))
        .member("amount", decimalFromMinor(payment.bookedMinor, operation.currency.exponent()))
        .member("currency", operation.currency.code())
        .member("reason", "fraudulent")
        .member("evidenceDueAt", rfc3339(payment.evidenceDueUs()))
        .take();
}

BankEntry* BankBooks::ofKey(const std::string& key, std::optional<std::chrono::milliseconds> forgetAfter)
{
    const auto known = m_byKey.find(key);
    if (known == m_byKey.end())
        return nullptr;
    if (forgetAfter && bootTime() - known->second->takenAt >= *forgetAfter) {
        m_byKey.erase(known);
        return nullptr;
    }
    return known->second;
}

const BankEntry* BankBooks::ofOperation(BankKind kind, const std::string& operationId) const
{
    const auto& ofKind = m_byOperation[indexOf(kind)];
    const auto known = ofKind.find(operationId);
    if (known == ofKind.end() || bootTime() < known->second->hiddenUntil)
        return nullptr;
    return known->second;
}

BankEntry* BankBooks::ofPage(const std::string& token) const
{
    const auto known = m_pages.find(token);
    return known == m_pages.end() ? nullptr : known->second;
}

BankEntry* BankBooks::ofPayment(const std::string& operationId) const
{
    const auto known = m_payments.find(operationId);
    return known == m_payments.end() ? nullptr : known->second;
}

// One operation can have several pages or intents, if it was sent twice. A Stripe refund has its intent's key.
BankEntry* BankBooks::targetOf(const BankOperation& operation) const
{
    const auto intent = operation.idempotencyKey.starts_with("pi_") ? m_byKey.find(operation.idempotencyKey)
                                                                    : m_byKey.end();
    if (intent != m_byKey.end() && isPayment(intent->second->operation.kind))
        return intent->second;
    return operation.page.token.empty() ? ofPayment(operation.originalOperationId) : ofPage(operation.page.token);
}

std::string_view BankBooks::reasonToDecline(const BankOperation& operation, std::int64_t atUs) const
{
    if (isPayment(operation.kind) || operation.kind == BankKind::Withdrawal)
        return operation.card.declineCode;
    if (endsHold(operation.kind)) {
        const BankEntry* payment = targetOf(operation);
        return payment && payment->operation.currency == operation.currency ? conflictOf(operation, *payment, atUs)
                                                                            : "unknown_authorization";
    }
    const auto left = m_leftToRefund.find(chargeOf(operation));
    if (left == m_leftToRefund.end())
        return "unknown_charge";
    return left->second < operation.amountMinor ? "exceeds_capture" : "";
}

std::string BankBooks::nextReference() const
{
    char reference[32];
    std::snprintf(reference, sizeof reference, "BNK-%010zu", m_entries.size() + 1);
    return reference;
}

// References count entries: nextReference().
BankEntry* BankBooks::ofReference(const std::string& reference)
{
    constexpr std::size_t kPrefix = 4; // "BNK-"
    std::size_t number = 0;
    if (reference.size() > kPrefix)
        std::from_chars(reference.data() + kPrefix, reference.data() + reference.size(), number);
    BankEntry* entry = number > 0 && number <= m_entries.size() ? &m_entries[number - 1] : nullptr;
    return entry && entry->reference == reference ? entry : nullptr;
}

// Keeps a new entry where it is found again; a refund holds its money until it is booked or for good.
BankEntry& BankBooks::add(BankEntry entry)
{
    BankEntry& kept = m_entries.emplace_back(std::move(entry));
    const BankOperation& operation = kept.operation;
    m_byKey.try_emplace(operation.idempotencyKey, &kept);
    m_byOperation[indexOf(operation.kind)].try_emplace(operation.operationId, &kept);
    if (operation.kind == BankKind::Checkout)
        m_pages.try_emplace(operation.page.token, &kept);
    if (isPayment(operation.kind))
        m_payments.try_emplace(operation.operationId, &kept);
    else
        kept.payment = targetOf(operation);
    if (kept.payment)
        kept.merchantReference = kept.payment->merchantReference;
    if (operation.kind == BankKind::Refund && kept.status != BankStatus::Declined)
        m_leftToRefund.at(chargeOf(operation)) -= operation.amountMinor;
    return kept;
}

BankEntry& BankBooks::take(const BankOperation& operation, const BankRule& rule, std::int64_t atUs)
{
    const std::chrono::nanoseconds now = bootTime();
    BankEntry entry{.operation = operation,
                    .reference = nextReference(),
                    .merchantReference = operation.merchantReference,
                    .status = BankStatus::Pending,
                    .declineCode = {},
                    .bookedMinor = rule.bookedMinor(operation),
                    .twice = rule.twice,
                    .bookedAtUs = 0,
                    .takenAt = now,
                    .hiddenUntil = {}};
    if (rule.notFoundMs > 0)
        entry.hiddenUntil = now + std::chrono::milliseconds(rule.notFoundMs);
    const std::string_view own = reasonToDecline(operation, atUs);
    if (!own.empty() || rule.act == BankAct::Decline) {
        entry.status = BankStatus::Declined;
        entry.declineCode = own.empty() ? rule.declineCode : own;
        ++counts.declined;
        return add(std::move(entry));
    }
    BankEntry& taken = add(std::move(entry));
    if (rule.act == BankAct::Pending || rule.act == BankAct::LateCapture)
        ++counts.pending;
    else
        execute(taken, atUs);
    return taken;
}

bool BankBooks::restore(BankEntry entry)
{
    const BankEntry line = entry;
    const BankKind kind = line.operation.kind;
    BankEntry* known = ofReference(line.reference);
    if (known && known->status == BankStatus::Booked && line.returnedAtUs > 0)
        return std::exchange(known->returnedAtUs, line.returnedAtUs) == 0;
    if (known
        && ((line.status == BankStatus::Pending && !line.isDebit)
            || (known->status != BankStatus::Pending && !known->isOpen())))
        return false;
    if (!known) {
        const bool isDeclined = line.status == BankStatus::Declined;
        if (line.reference != nextReference()
            || (!isDeclined && !reasonToDecline(line.operation, line.bookedAtUs).empty()))
            return false;
        entry.status = isDeclined ? BankStatus::Declined : BankStatus::Pending;
        entry.merchantReference = entry.operation.merchantReference;
        entry.takenAt = bootTime();
        known = &add(std::move(entry));
    }
    known->declineCode = line.declineCode;
    known->instalments = line.instalments;
    known->bookedMinor = line.bookedMinor;
    known->isDebit = line.isDebit;
    if (line.isOpen())
        open(*known, line.status, line.untilUs);
    else if (line.status != BankStatus::Booked)
        known->status = line.status;
    else if (endsHold(kind))
        endHold(*known, line.bookedAtUs);
    else
        book(*known, line.bookedAtUs);
    return true;
}

void BankBooks::execute(BankEntry& entry, std::int64_t atUs)
{
    const std::int64_t pageEndUs = entry.operation.page.expiresAtUs;
    switch (entry.operation.kind) {
    case BankKind::Charge:
    case BankKind::Withdrawal:
    case BankKind::Refund: return book(entry, atUs);
    case BankKind::Authorization: return open(entry, BankStatus::Authorized, after(atUs, holdLifetime));
    case BankKind::Checkout:
        return open(entry, BankStatus::Awaiting, pageEndUs > 0 ? pageEndUs : after(atUs, pageLifetime));
    case BankKind::Capture:
    case BankKind::Cancellation: return endHold(entry, atUs);
    }
}

bool BankBooks::actAsCustomer(BankEntry& checkout, CustomerAction action, std::int64_t instalments)
{
    const std::int64_t now = wallClockUs();
    if (checkout.statusAt(now) != BankStatus::Awaiting)
        return false;
    const BankPage& page = checkout.operation.page;
    checkout.declineCode.clear();
    if (action != CustomerAction::Approve) {
        checkout.declineCode = action == CustomerAction::Decline ? "do_not_honor" : "authentication_failed";
        ++counts.declined;
        if (page.dialect == BankDialect::Generic)
            checkout.status = BankStatus::Declined;
        return true;
    }
    checkout.instalments = instalments;
    checkout.bookedMinor += checkout.surchargeMinor();
    if (page.isManual)
        open(checkout, BankStatus::Authorized, after(now, holdLifetime));
    else
        book(checkout, now);
    return true;
}

bool BankBooks::startDebit(BankEntry& checkout)
{
    if (!checkout.operation.page.takesDebit || checkout.statusAt(wallClockUs()) != BankStatus::Awaiting)
        return false;
    checkout.declineCode.clear();
    checkout.isDebit = true;
    checkout.status = BankStatus::Pending;
    ++counts.pending;
    return true;
}

bool BankBooks::endDebit(BankEntry& checkout, bool isPaid)
{
    if (!checkout.isDebit || checkout.status != BankStatus::Pending)
        return false;
    if (isPaid) {
        book(checkout, wallClockUs());
    } else {
        checkout.status = BankStatus::Declined;
        checkout.declineCode = "insufficient_funds";
        ++counts.declined;
    }
    return true;
}

BankEntry* BankBooks::returnWithdrawal(const std::string& operationId, std::int64_t atUs)
{
    const auto& withdrawals = m_byOperation[indexOf(BankKind::Withdrawal)];
    const auto known = withdrawals.find(operationId);
    if (known == withdrawals.end() || known->second->status != BankStatus::Booked || known->second->returnedAtUs > 0)
        return nullptr;
    known->second->returnedAtUs = atUs;
    return known->second;
}

// Another call may have ended the hold while this one was pending.
void BankBooks::endHold(BankEntry& entry, std::int64_t atUs)
{
    entry.declineCode = reasonToDecline(entry.operation, atUs);
    if (!entry.declineCode.empty()) {
        entry.status = BankStatus::Declined;
        ++counts.declined;
        return;
    }
    entry.status = BankStatus::Booked;
    entry.bookedAtUs = atUs;
    BankEntry& payment = *targetOf(entry.operation);
    if (entry.operation.kind == BankKind::Cancellation) {
        payment.status = BankStatus::Canceled;
        ++counts.cancellations;
        return;
    }
    ++counts.captures;
    payment.capturedMinor = entry.operation.amountMinor;
    payment.bookedMinor = entry.bookedMinor;
    payment.twice = entry.twice;
    book(payment, atUs);
}

void BankBooks::open(BankEntry& payment, BankStatus status, std::int64_t untilUs)
{
    if (payment.status == BankStatus::Pending)
        ++(payment.operation.kind == BankKind::Checkout ? counts.checkouts : counts.authorizations);
    payment.status = status;
    payment.untilUs = untilUs;
    payment.hasHeld = status == BankStatus::Authorized;
    if (payment.hasHeld)
        prefer(payment);
}

void BankBooks::prefer(BankEntry& payment)
{
    BankEntry*& known = m_payments[payment.operation.operationId];
    if (known->status != BankStatus::Booked && known->status != BankStatus::Authorized)
        known = &payment;
}

void BankBooks::book(BankEntry& entry, std::int64_t atUs)
{
    write(entry, atUs);
    if (!entry.twice)
        return;
    BankEntry again = entry;
    again.reference = nextReference();
    write(m_entries.emplace_back(std::move(again)), atUs);
}

void BankBooks::write(BankEntry& entry, std::int64_t atUs)
{
    entry.status = BankStatus::Booked;
    entry.bookedAtUs = atUs;
    if (!entry.isInBooks())
        return;
    const BankOperation& operation = entry.operation;
    if (!isPayment(operation.kind)) {
        ++(operation.kind == BankKind::Refund ? counts.refunds : counts.withdrawals);
        return;
    }
    prefer(entry);
    ++counts.booked;
    if (++m_captures[operation.operationId] == 1)
        ++counts.operations;
    else
        ++counts.duplicates;
    std::int64_t& left = m_leftToRefund[chargeOf(operation)];
    const auto sum = Money(left, operation.currency).plus(Money(entry.bookedMinor, operation.currency));
    left = sum ? sum->minor() : std::numeric_limits<std::int64_t>::max();
}

void BankBooks::forgetKeys()
{
    m_byKey.clear();
}

const BankEntry* BankBooks::ofNumber(std::string_view number) const
{
    std::size_t place = 0;
    const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), place);
    const bool isKnown = end == number.data() + number.size() && place > 0 && place <= m_entries.size();
    return isKnown ? &m_entries[place - 1] : nullptr;
}

std::vector<const BankEntry*> BankBooks::bookedIn(const BankPeriod& period) const
{
    std::vector<const BankEntry*> booked;
    for (const BankEntry& entry : m_entries)
        if (entry.isInBooks() && entry.operation.kind != BankKind::Withdrawal && entry.bookedAtUs >= period.startUs
            && entry.bookedAtUs < period.endUs)
            booked.push_back(&entry);
    std::sort(booked.begin(), booked.end(), [](const BankEntry* a, const BankEntry* b) {
        return std::tie(a->bookedAtUs, a->reference) < std::tie(b->bookedAtUs, b->reference);
    });
    return booked;
}

Result<std::string> BankBooks::settlementCsv(const BankPeriod& period) const
{
    std::string csv = csvLine(
        {"type", "provider_reference", "operation_id", "merchant_reference", "amount", "currency", "booked_at"});
    std::map<std::string, Total> totals;
    for (const auto& [atUs, entry, type, minor] : rowsOf(m_entries, period)) {
        const BankOperation& operation = entry->operation;
        const Money amount(minor, operation.currency);
        Total& total = totals
                           .try_emplace(std::string(operation.currency.code()), Total{0, Money(0, operation.currency)})
                           .first->second;
        const auto sum = total.sum.plus(amount);
        if (!sum)
            return sum.error();
        total = {total.count + 1, *sum};
        csv += csvLine({type, entry->reference, operation.operationId, entry->merchantReference, amount.decimal(),
                        operation.currency.code(), rfc3339(atUs)});
    }
    for (const auto& [code, total] : totals)
        csv += csvLine({"trailer", period.text, std::to_string(total.count), "", total.sum.decimal(), code, ""});
    if (totals.empty())
        csv += csvLine({"trailer", period.text, "0", "", "", "", ""});
    return csv;
}

} // namespace tekil::sandbox

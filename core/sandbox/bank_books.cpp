#include "core/sandbox/bank_books.h"

#include "core/base/clock.h"
#include "core/base/json.h"
#include "core/base/money.h"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <limits>
#include <map>
#include <tuple>
#include <vector>

namespace tekil::sandbox {

namespace {

std::string_view statusOf(const BankEntry& entry)
{
    switch (entry.status) {
    case BankStatus::Booked: return entry.operation.kind == BankKind::Charge ? "captured" : "refunded";
    case BankStatus::Declined: return "declined";
    case BankStatus::Pending: return "pending";
    }
    return "";
}

// The charge that it is or gives back, in its currency: a code has three letters, so no two of these are alike.
std::string chargeOf(const BankOperation& operation)
{
    const bool isCharge = operation.kind == BankKind::Charge;
    return std::string(operation.currency.code()) + (isCharge ? operation.operationId : operation.originalOperationId);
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

std::string entryJson(const BankEntry& entry)
{
    const BankOperation& operation = entry.operation;
    JsonWriter json;
    json.member("providerReference", entry.reference)
        .member("operationId", operation.operationId)
        .member("status", statusOf(entry))
        .member("amount", decimalFromMinor(operation.amountMinor, operation.currency.exponent()))
        .member("currency", operation.currency.code());
    if (entry.status == BankStatus::Declined)
        json.member("declineCode", entry.declineCode);
    else
        json.null("declineCode");
    return json.take();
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

std::string_view BankBooks::reasonToDecline(const BankOperation& refund) const
{
    const auto left = m_leftToRefund.find(chargeOf(refund));
    if (left == m_leftToRefund.end())
        return "unknown_charge";
    return left->second < refund.amountMinor ? "exceeds_capture" : "";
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
    if (operation.kind == BankKind::Refund && kept.status != BankStatus::Declined) {
        m_leftToRefund.at(chargeOf(operation)) -= operation.amountMinor;
        kept.merchantReference
            = m_byOperation[indexOf(BankKind::Charge)].at(operation.originalOperationId)->merchantReference;
    }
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
    const std::string_view own = operation.kind == BankKind::Refund ? reasonToDecline(operation) : "";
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
        book(taken, atUs);
    return taken;
}

bool BankBooks::restore(BankEntry entry)
{
    const std::int64_t bookedAtUs = entry.bookedAtUs;
    const bool isBooked = entry.status == BankStatus::Booked;
    BankEntry* known = isBooked ? ofReference(entry.reference) : nullptr;
    if (known && known->status != BankStatus::Pending)
        return false;
    if (!known) {
        if (entry.reference != nextReference()
            || (entry.operation.kind == BankKind::Refund && entry.status != BankStatus::Declined
                && !reasonToDecline(entry.operation).empty()))
            return false;
        if (isBooked)
            entry.status = BankStatus::Pending;
        entry.merchantReference = entry.operation.merchantReference;
        entry.takenAt = bootTime();
        known = &add(std::move(entry));
    }
    if (isBooked)
        book(*known, bookedAtUs);
    return true;
}

void BankBooks::book(BankEntry& entry)
{
    book(entry, wallClockUs());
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
    if (operation.kind == BankKind::Refund) {
        ++counts.refunds;
        return;
    }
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
        if (entry.isInBooks() && entry.bookedAtUs >= period.startUs && entry.bookedAtUs < period.endUs)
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
    for (const BankEntry* entry : bookedIn(period)) {
        const BankOperation& operation = entry->operation;
        const bool isRefund = operation.kind == BankKind::Refund;
        const Money amount(isRefund ? -entry->bookedMinor : entry->bookedMinor, operation.currency);
        Total& total = totals
                           .try_emplace(std::string(operation.currency.code()), Total{0, Money(0, operation.currency)})
                           .first->second;
        const auto sum = total.sum.plus(amount);
        if (!sum)
            return sum.error();
        total = {total.count + 1, *sum};
        csv += csvLine({nameOf(operation.kind), entry->reference, operation.operationId, entry->merchantReference,
                        amount.decimal(), operation.currency.code(), rfc3339(entry->bookedAtUs)});
    }
    for (const auto& [code, total] : totals)
        csv += csvLine({"trailer", period.text, std::to_string(total.count), "", total.sum.decimal(), code, ""});
    if (totals.empty())
        csv += csvLine({"trailer", period.text, "0", "", "", "", ""});
    return csv;
}

} // namespace tekil::sandbox

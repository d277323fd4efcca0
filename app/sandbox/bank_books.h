// The simulated bank's memory: what it took up, what it booked, and which keys it still knows. Not thread-safe: the
// bank asks it under its own lock.
#pragma once

#include "app/sandbox/bank.h"
#include "app/sandbox/bank_request.h"
#include "app/sandbox/bank_script.h"
#include "core/base/clock.h"
#include "core/base/result.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace tekil::sandbox {

// A hold or page is Booked once its money is captured. Expired is never stored: see BankEntry::statusAt.
enum class BankStatus : std::uint8_t { Booked, Declined, Pending, Awaiting, Authorized, Canceled, Expired };

struct BankEntry {
    BankOperation operation;
    std::string reference;
    std::string merchantReference; // its own, or that of the payment that it acts on
    BankStatus status = BankStatus::Pending;
    std::string declineCode;
    std::int64_t bookedMinor = 0; // as its books say; answers repeat what was asked for
    bool twice = false;           // the books have it once more, as an entry of its own
    std::int64_t bookedAtUs = 0;             // Booked
    std::chrono::nanoseconds takenAt{};      // both of bootTime
    std::chrono::nanoseconds hiddenUntil{};  // an inquiry before it finds nothing
    std::int64_t untilUs = 0; // the end of its page or hold
    std::int64_t returnedAtUs = 0; // of a withdrawal that has come back; it stays Booked
    std::int64_t capturedMinor = 0; // of a hold, as responses say
    bool hasHeld = false; // it is or was Authorized
    BankEntry* payment = nullptr; // that it acts on, if there is one
    std::int64_t instalments = 1; // as the customer chose
    bool isDebit = false; // its page was submitted with a direct debit, which is Pending until it clears or fails

    std::size_t number() const; // its place among all entries, from 1
    // Captured money is booked on its payment's entry.
    bool isInBooks() const { return status == BankStatus::Booked && bookedMinor > 0 && !endsHold(operation.kind); }
    // The dispute takes all the money back at the instant of booking, and is never decided.
    bool isDisputed() const { return operation.card.isDisputed && isInBooks(); }
    std::int64_t evidenceDueUs() const { return bookedAtUs + std::chrono::microseconds(std::chrono::days(7)).count(); }
    bool isOpen() const { return status == BankStatus::Awaiting || status == BankStatus::Authorized; } // or expired
    BankStatus statusAt(std::int64_t atUs) const { return isOpen() && atUs >= untilUs ? BankStatus::Expired : status; }
    // Instalments cost the customer 1% each.
    std::int64_t surchargeMinor() const { return instalments > 1 ? operation.amountMinor / 100 * instalments : 0; }
    std::int64_t priceMinor() const { return capturedMinor > 0 ? capturedMinor : operation.amountMinor; }
    std::int64_t shownMinor() const { return priceMinor() + (capturedMinor > 0 ? 0 : surchargeMinor()); }
    std::string_view bookingType() const { return isPayment(operation.kind) ? "charge" : nameOf(operation.kind); }
    bool isPaid() const { return status == BankStatus::Booked || hasHeld || isDebit; } // of a page
    bool isAttempted() const { return operation.kind != BankKind::Checkout || isPaid() || !declineCode.empty(); }
    bool hasSavedMethod() const;
    std::string savedToken() const { return "pm_saved_" + std::to_string(number()); }
    std::string savedCustomer() const;
};

// The generic protocol's status and object, as they are now.
std::string_view statusOf(const BankEntry& entry);
std::string entryJson(const BankEntry& entry);
std::string disputeJson(const BankEntry& payment);

std::string csvLine(std::initializer_list<std::string_view> fields);

class BankBooks {
public:
    // The entry that this key named, unless it was forgotten; nullptr.
    BankEntry* ofKey(const std::string& key, std::optional<std::chrono::milliseconds> forgetAfter);
    // The operation's first entry, for an inquiry; nullptr: there is none, or the inquiry must not see it yet.
    const BankEntry* ofOperation(BankKind kind, const std::string& operationId) const;
    BankEntry* ofPage(const std::string& token) const; // nullptr if there is none
    BankEntry* ofPayment(const std::string& operationId) const; // of several, the first that took or holds money

    // Takes the operation up by the rule: executed at once, declined, or pending. One that its payment's state or
    // amount does not allow is declined whatever the rule says. References to entries stay valid.
    BankEntry& take(const BankOperation& operation, const BankRule& rule, std::int64_t atUs = wallClockUs());
    void execute(BankEntry& entry, std::int64_t atUs = wallClockUs()); // a pending entry
    // False: its page is not open.
    bool actAsCustomer(BankEntry& checkout, CustomerAction action, std::int64_t instalments);
    bool startDebit(BankEntry& checkout); // false: its page is not open, or takes no debit
    bool endDebit(BankEntry& checkout, bool isPaid); // false: it has no pending debit
    BankEntry* returnWithdrawal(const std::string& operationId, std::int64_t atUs); // nullptr unless it was paid
    // Enters what was taken up before the bank's last end, in the order in which it happened: first as it was taken up,
    // and again with each later change. False: it cannot follow what is there.
    bool restore(BankEntry entry);
    void forgetKeys();

    const std::deque<BankEntry>& entries() const { return m_entries; }

    const BankEntry* ofNumber(std::string_view number) const; // nullptr if there is none
    std::vector<const BankEntry*> bookedIn(
        const BankPeriod& period) const; // charges and refunds, in the order of booking

    // Every booking of the period, in the order of booking, and a trailer (app/bank/README.md).
    // AmountOverflow: a sum does not fit.
    Result<std::string> settlementCsv(const BankPeriod& period) const;

    BankCounts counts;
    std::chrono::milliseconds pageLifetime = BankOptions().pageLifetime, holdLifetime = BankOptions().holdLifetime;

private:
    std::string_view reasonToDecline(const BankOperation& operation, std::int64_t atUs) const; // "": none
    BankEntry* targetOf(const BankOperation& operation) const; // the payment that it acts on, or nullptr
    std::string nextReference() const;
    BankEntry* ofReference(const std::string& reference);
    BankEntry& add(BankEntry entry);
    void endHold(BankEntry& entry, std::int64_t atUs);
    void open(BankEntry& payment, BankStatus status, std::int64_t untilUs);
    void prefer(BankEntry& payment);
    void book(BankEntry& entry, std::int64_t atUs);
    void write(BankEntry& entry, std::int64_t atUs);

    std::deque<BankEntry> m_entries;
    std::unordered_map<std::string, BankEntry*> m_byKey;
    std::array<std::unordered_map<std::string, BankEntry*>, kBankKinds> m_byOperation; // the first of each
    std::unordered_map<std::string, BankEntry*> m_pages, m_payments;
    std::unordered_map<std::string, std::int64_t> m_captures;
    // By currency and charge: what was captured, less what refunds took or hold.
    std::unordered_map<std::string, std::int64_t> m_leftToRefund;
};

} // namespace tekil::sandbox

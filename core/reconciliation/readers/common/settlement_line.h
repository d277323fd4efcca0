// What a settlement file or a bank statement says, line by line, in the words that every reader shares.
#pragma once

#include "core/base/money.h"
#include "core/base/reason.h"
#include "core/reconciliation/readers/common/date_rules.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

enum class LineKind : std::uint8_t {
    Sale,
    CaptureReversal, // the part of a charge that was not taken; what was taken is both together
    Refund,
    RefundReversal,
    Void,
    Chargeback,
    ChargebackReversal,
    Fee,
    Tax,
    Adjustment,
    Reserve,
    Conversion,
    Payout,
    Withdrawal,
    WithdrawalReturn,
    Entry, // of a bank statement: what it is, its references say
};
std::string_view nameOf(LineKind kind); // "sale", "refund_reversal"
std::optional<LineKind> lineKindOf(std::string_view name);

// Whether the money has moved. Only booked money is matched.
enum class MoneyState : std::uint8_t { Booked, Pending };

// Texts, never numbers: a leading zero is part of a reference.
struct References {
    std::string operation; // our own operation id
    std::string merchant;
    std::string provider;
    std::string original; // the provider's reference of what this gives back
    std::string modification;
    std::string payout;
    std::string rrn;
    std::string arn;
    std::string authCode;
    std::string terminal;
    std::string acquirerMerchant;
    std::string bank;
    std::string endToEnd;
    std::string cardBin;
    std::string cardLast4;
    std::string dispute; // no part of a line's identity
    std::string trace; // the bank's reference for a payout; no part of a line's identity
};

// One part of a bank's collective entry.
struct Detail {
    References refs;
    std::optional<Money> amount; // signed as its entry
};

// What distinguishes two bank entries of the same day and amount, where a statement gives it.
struct EntryMarks {
    std::string account; // from a title row, or a column that has no role
    std::string time; // "14:05"
    std::optional<std::int64_t> balance; // after the entry, in minor units
    std::optional<std::int64_t> opening; // before the statement's first entry of that day
};

inline constexpr std::int64_t kRemainderScale = 100'000'000;

struct SettlementLine {
    LineKind kind = LineKind::Entry;
    std::string providerType; // the file's own word
    MoneyState state = MoneyState::Booked;
    std::int64_t record = 0;       // from 1, counted in the file
    std::int64_t physicalLine = 0; // from 1, of its first byte
    std::string raw;               // its bytes as they stand in the file
    References refs;
    int instalment = 0, instalments = 0; // 2 of 6; 0: not said
    std::optional<Money> gross;          // signed: what comes to the merchant is above zero
    std::optional<Money> original;       // what the customer paid, where the file tells it beside the gross
    std::optional<Money> fee;            // a cost is above zero
    std::optional<Money> net;            // signed
    std::int64_t netRemainder = 0; // exact net less `net`, in 1/kRemainderScale of a minor unit
    std::optional<std::int64_t> itemRemainder; // the same of `gross`; set if the row is one item of a basket
    // Withheld from the net amount, in its currency: gross - fee - reserve = net. No part of the line's identity.
    std::int64_t reserveMinor = 0;
    std::string reserveUntil; // the release date, if stated
    bool isFeeDerived = false, isNetDerived = false; // calculated, so no part of the line's identity
    bool isFeeAssumed = false; // it is gross less net, and neither a column nor the profile says so
    bool mayBeConverted = false; // its source converts currencies, and the row lacks the customer's amount
    std::string payoutDate; // when the payout that holds this line reaches the bank; no part of its identity
    std::optional<std::int64_t> eventUs; // since 1970, UTC
    std::optional<CivilTime> localTime;  // as printed, if the file does not say in which zone
    std::string eventText;               // as it stands in the file
    std::string bookingDate, valueDate;  // 2026-03-05
    std::string narrative;
    std::string moreText; // an entry's other texts, each after its separator; searched like the narrative
    EntryMarks marks;
    std::vector<References> writtenRefs; // one, where a reference was written as a decimal: "7471.0"
    std::vector<Detail> details;
};

// The line's money where one figure is asked for: gross, else net.
const std::optional<Money>& moneyOf(const SettlementLine& line);

// A payout that a report lists as failed or cancelled.
struct FailedPayout {
    std::string reference;
    Money amount;
};

// A record that is no line and was not meant to be one: why.
struct SkippedRecord {
    std::int64_t record = 0;
    std::int64_t physicalLine = 0;
    std::string why;
};

// A record that should be a line and cannot be read: why. It is lost for matching, and told.
struct RejectedRecord {
    std::int64_t record = 0;
    std::int64_t physicalLine = 0;
    std::string raw;
    Reason why;
};

} // namespace tekil::reconciliation

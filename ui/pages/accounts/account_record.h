// One account with what is held on it and what its entries say, as read in one snapshot.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <optional>

namespace tekil::ui::ledger {

// plain: one row. Sharded: sub-balances. Append-only: credits are rows of their own until they are folded in.
enum class PostingMode : std::uint8_t { Plain, Sharded, AppendOnly };

// An active reservation.
struct Hold {
    QString operationId; // the reservation's own
    QString recordId; // of the payment, refund or withdrawal that it is held for
    QString holder; // payment, refund, withdrawal or case
    std::int64_t amountMinor = 0, createdUs = 0;
    QString invoice, merchant, provider, status, unknownReason; // of that record
    std::int64_t authorizedUntilUs = 0;
    friend bool operator==(const Hold&, const Hold&) = default;
};

// Sums may be larger than 64 bits: text.
struct EntriesCheck {
    QString minor; // what the entries say; empty where they are too many to say at once
    std::int64_t entries = 0;
    bool fromFirst = false;   // all of them were added up, not only those since a checkpoint
    bool isProblem = false;   // the engines' check of the books has found it
    std::int64_t checkedUs = 0; // the server's clock
    friend bool operator==(const EntriesCheck&, const EntriesCheck&) = default;
};

struct AccountRecord {
    std::int64_t id = 0;
    QString owner, kind, purpose, provider, currency;
    int exponent = 2;
    bool isCredit = true; // its normal side
    bool mayOverdraw = false, isOpen = true;
    PostingMode mode = PostingMode::Plain;
    int shards = 0;
    std::int64_t unfoldedMinor = 0, closedUs = 0; // closedUs is 0 where it is open, or was closed before that was noted
    QString postedMinor; // may be larger than 64 bits: text
    std::int64_t reservedMinor = 0, availableMinor = 0, createdUs = 0;
    EntriesCheck check;
    std::int64_t postingsLastMinute = 0; // 60,000 at most
    std::int64_t owedMinor = 0;
    QVector<Hold> held; // the oldest first
    bool moreHeld = false; // than were read
    friend bool operator==(const AccountRecord&, const AccountRecord&) = default;
};

QVector<Query> recordQueries(std::int64_t accountId);
// Nothing where there is no such account.
std::optional<AccountRecord> recordOf(const QVector<Rows>& rows);

// An account as a list and the find field name it.
struct AccountName {
    std::int64_t id = 0;
    QString owner, kind, purpose, provider;
};

} // namespace tekil::ui::ledger

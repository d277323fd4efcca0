// What the inbox shows above its list: the items by age, the money at risk, and the causes of Unknown operations.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/tables/amount_sums.h"

#include <array>

namespace tekil::ui::inbox {

inline constexpr int kAges = 5; // under 5 min, to 30 min, to 2 h, to 24 h, over

struct Sums {
    std::int64_t items = 0;
    AmountSums money;
    friend bool operator==(const Sums&, const Sums&) = default;
};

struct Cause {
    QString provider, reason;
    std::int64_t firstUs = 0, lastUs = 0; // when its first and last operation were created
    Sums sums;
    QString key() const;
    friend bool operator==(const Cause&, const Cause&) = default;
};

struct InboxSummary {
    bool isRead = false; // else nothing of this is known: no sum is zero
    Sums all, unknown;
    std::array<Sums, kAges> ages;
    QVector<Cause> causes; // of more than one operation each
    Sums singles;
    QStringList singleIds;
    friend bool operator==(const InboxSummary&, const InboxSummary&) = default;
};

Query summaryQuery();
InboxSummary summaryOf(const Answer& answer);

} // namespace tekil::ui::inbox

// What the desk of unknown payments shows above its list: the money at risk by age, and what caused it.
#pragma once

#include "ui/db/session.h"
#include "ui/widgets/tables/amount_sums.h"

#include <array>

namespace tekil::ui::recovery {

inline constexpr int kAges = 5; // under 5 min, to 30 min, to 2 h, to 24 h, over

struct Sums {
    std::int64_t payments = 0;
    AmountSums money;
    friend bool operator==(const Sums&, const Sums&) = default;
};

struct Cause {
    QString provider, reason;
    std::int64_t firstUs = 0, lastUs = 0; // when its first and last payment were created
    Sums sums;
    QString onlyId; // of a single payment
    QString key() const;
    friend bool operator==(const Cause&, const Cause&) = default;
};

struct UnknownReading {
    bool isRead = false; // else nothing of this is known: no sum is zero
    Sums all;
    std::array<Sums, kAges> ages;
    QVector<Cause> causes; // of more than one payment each
    Sums singles;
    QStringList singleIds;
    friend bool operator==(const UnknownReading&, const UnknownReading&) = default;
};

QVector<Query> unknownQueries();
Query engineAsksQuery(); // one boolean: an engine with the recovery role is running
UnknownReading unknownReadingOf(const Answer& answer);

} // namespace tekil::ui::recovery

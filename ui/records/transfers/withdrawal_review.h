// What the approver of a request about a withdrawal checks: its destination, the balance, the limits and recent
// withdrawals.
#pragma once

#include "ui/records/operation/operation.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

#include <optional>

namespace tekil::ui::transfers {

struct WithdrawalReview {
    Operation withdrawal;
    std::int64_t timesPaid = 0, firstPaidUs = 0, timesReturned = 0; // of other withdrawals to its destination
    std::int64_t availableMinor = 0, reservedMinor = 0, dailyUseMinor = 0;
    std::optional<std::int64_t> thresholdMinor = {}, dailyLimitMinor = {};
    QVector<Operation> recent = {}; // the merchant's, newest first
    friend bool operator==(const WithdrawalReview&, const WithdrawalReview&) = default;
};

inline constexpr int kReviewQueries = 3;
QVector<Query> reviewQueries(const QString& requestId);
std::optional<WithdrawalReview> reviewOf(const QVector<Rows>& results); // nothing for a request about anything else

QVector<Fact> reviewFacts(const WithdrawalReview& review);
QVector<Fact> recentFacts(const WithdrawalReview& review);

} // namespace tekil::ui::transfers

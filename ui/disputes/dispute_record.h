// A dispute as the list and the detail view read it, and its wording.
#pragma once

#include "ui/db/session.h"
#include "ui/widgets/tables/record_model.h"

#include <optional>

namespace tekil::ui::disputes {

struct DisputeRecord {
    QString id, status, source, reference, reason, url;
    QString operationId, invoice, merchant, provider;
    Amount amount, withdrawn, fee;
    std::int64_t deadlineUs = 0; // the list's order, also without a deadline
    std::int64_t evidenceDueUs = 0, openedUs = 0, closedUs = 0, accountId = 0, caseId = 0; // 0: none
    bool isInquiry = false, isAnswered = false, isUrgent = false, isOfExtraCharge = false;
    bool isAsked = false; // an entry for its payment awaits approval
    friend bool operator==(const DisputeRecord&, const DisputeRecord&) = default;
};

DisputeRecord disputeOf(const Row& row);
StateWord disputeState(const DisputeRecord& dispute);
QString disputeReason(const QString& reason); // a provider's code in words, or its text
QString disputeAdvice(const DisputeRecord& dispute, std::int64_t nowUs);

} // namespace tekil::ui::disputes

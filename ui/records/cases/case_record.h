// One case: what contradicts the books, the payment it is about, what was told for it, and what could end it.
#pragma once

#include "core/base/action_words.h"
#include "ui/records/operation/possible_actions.h"
#include "ui/records/payments/desk_standing.h"
#include "ui/records/payments/payment_cost.h"
#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QJsonObject>

#include <optional>

namespace tekil::ui::reconciliation {

// What an engine or a file told; the same truth is told once.
struct CaseFact {
    std::int64_t atUs = 0;
    QJsonObject facts;
    friend bool operator==(const CaseFact&, const CaseFact&) = default;
};

struct OpenRequest {
    QString id, kind, maker;
    std::int64_t askedUs = 0;
    friend bool operator==(const OpenRequest&, const OpenRequest&) = default;
};

// An approved request that acted on the case.
struct CaseResolution {
    QString requestId, kind;
    ActionState state = ActionState::Executed;
    QString maker, approvers;
    std::int64_t approvedUs = 0;
    QString comment;
    friend bool operator==(const CaseResolution&, const CaseResolution&) = default;
};

struct CaseRecord {
    std::int64_t id = 0;
    QString kind;
    bool isCritical = false, isOpen = true;
    std::int64_t openedUs = 0, resolvedUs = 0;
    std::optional<Amount> atRisk;
    QJsonObject revision; // of console.revision
    QString provider, dueOn; // a day as the database writes it
    bool isOverdue = false;
    int ageDays = 0; // business days
    QString operationId, invoice, merchant, paymentState, providerReference; // empty where no payment is known
    std::optional<Amount> paid;
    std::int64_t paidUs = 0;
    QString takenBy;
    bool isTakerAway = false, isMine = false;
    QVector<CaseFact> facts; // the first truth first
    QVector<payments::DeskNote> notes;
    QVector<PossibleAction> actions;
    std::optional<OpenRequest> request;
    bool isRefundDue = false; // resolved in the ledger, but the customer is still owed an extra charge
    QVector<payments::ExtraCharge> extraCharges;
    QVector<CaseResolution> resolutions;
    QString withdrawalReference; // if set, operationId is the withdrawal's link, and the payment's facts are its own
    friend bool operator==(const CaseRecord&, const CaseRecord&) = default;
};

QVector<Query> caseQueries(std::int64_t caseId);
std::optional<CaseRecord> caseOf(const Answer& answer); // nothing where there is no such case

} // namespace tekil::ui::reconciliation

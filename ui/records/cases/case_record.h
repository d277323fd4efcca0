// One case: what contradicts the books, the payment it is about, what was told for it, and what could end it.
#pragma once

#include "core/base/action_words.h"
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

// A request that could end the case, by the words of the functions that will look at it.
struct CaseEnd {
    QString act; // "force_match"
    QString objectId;
    friend bool operator==(const CaseEnd&, const CaseEnd&) = default;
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
    QVector<CaseEnd> ends;
    std::optional<OpenRequest> request;
    bool isRefundDue = false; // resolved in the ledger, but the customer is still owed an extra charge
    QVector<payments::ExtraCharge> extraCharges;
    QVector<CaseResolution> resolutions;
    QString withdrawalReference; // if set, operationId is the withdrawal's link, and the payment's facts are its own
    friend bool operator==(const CaseRecord&, const CaseRecord&) = default;
};

QVector<Query> caseQueries(std::int64_t caseId);
std::optional<CaseRecord> caseOf(const Answer& answer); // nothing where there is no such case

// What is open, for the head of the page and the rail.
struct CaseCounts {
    int open = 0, overdue = 0, mine = 0;
    QVector<Amount> atRisk; // the largest first; a sum that int64 cannot hold is left out
    friend bool operator==(const CaseCounts&, const CaseCounts&) = default;
};
Query caseCountsQuery();
CaseCounts caseCountsOf(const Rows& rows);

} // namespace tekil::ui::reconciliation

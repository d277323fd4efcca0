// What was found to fit and counts only once two people have confirmed it: a charge and its payment, or a deposit and
// its payouts.
#pragma once

#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/db/keyset_model.h"
#include "ui/toolkit/db/session.h"

#include <QJsonObject>

namespace tekil::ui::reconciliation {

struct Proposal {
    std::int64_t id = 0, proposedUs = 0;
    Amount amount;
    QString rule, provider, fileName, reference, day;
    std::int64_t physicalLine = 0, fileId = 0, caseId = 0;
    QString paymentId, invoice; // empty where it is about payouts
    std::int64_t paymentUs = 0, payouts = 0;
    QString objectId;     // that a request for the match is about
    QJsonObject evidence; // and what it says beside its proof
    bool isAsked = false; // such a request waits
    friend bool operator==(const Proposal&, const Proposal&) = default;
};

Query proposalsQuery();
QVector<Proposal> proposalsOf(const Rows& rows);
Act refuseProposalAct(const Proposal& proposal, const QString& reason);

QString proposalWord(const Proposal& proposal); // "invoice 45982", "3 payouts"
QString proposalWhy(const Proposal& proposal);  // "Same amount, about the same day"

QVector<Column> proposalColumns();
RecordRow proposalRow(const Row& row);

} // namespace tekil::ui::reconciliation

// A suggested match, which counts only once it is approved: a charge and its payment, or a deposit and its payouts.
#pragma once

#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QJsonObject>

namespace tekil::ui::reconciliation {

struct ProposedPayout {
    QString id, reference, day;
    std::int64_t amountMinor = 0;
    friend bool operator==(const ProposedPayout&, const ProposedPayout&) = default;
};

struct Proposal {
    std::int64_t id = 0, proposedUs = 0;
    QString state; // proposed, accepted, refused or overtaken
    int rivals = 0; // other suggestions for the same line
    Amount amount;
    QString provider, fileName, reference, orderReference, day; // of the line
    std::int64_t physicalLine = 0, eventUs = 0, fileId = 0, caseId = 0;
    QString paymentId, invoice; // empty if it is about payouts
    std::int64_t paymentUs = 0, paymentMinor = 0;
    QVector<ProposedPayout> payouts;
    QString objectId; // of a request for the match
    QJsonObject evidence; // for that request
    QString requestId; // if one is open
    friend bool operator==(const Proposal&, const Proposal&) = default;
};

Query proposalQuery(std::int64_t id);
std::optional<Proposal> proposalOf(const Rows& rows);
Act refuseProposalAct(const Proposal& proposal, const QString& reason);
QString proposalWord(const Proposal& proposal); // "invoice 45982", "payout PO48227", "3 payouts"

} // namespace tekil::ui::reconciliation

// Opens the request form for the actions on cases, suggested matches, payouts and settlement files.
#pragma once

#include "ui/records/cases/case_record.h"
#include "ui/records/files/file_record.h"
#include "ui/records/payouts/payout_record.h"
#include "ui/records/suggestions/proposal_record.h"

#include <functional>

namespace tekil::ui::reconciliation {

using Requested = std::function<void(const QString& requestId)>;

// `act` and `objectId` are those of a PossibleAction. `then` is called once a request stands.
void requestEnd(Session* session, const QString& act, const QString& objectId, const CaseRecord& about, QWidget* over,
                const Requested& then);
// The same for a case that has not been read yet.
void requestOfCase(Session* session, const QString& act, const QString& caseId, QWidget* over, const Requested& then);
void requestMatchOf(Session* session, const QString& objectId, const QString& provider,
                    const std::optional<Amount>& amount, const QJsonObject& evidence, const QString& name,
                    QWidget* over, const Requested& then);
void requestProposed(Session* session, const Proposal& proposal, QWidget* over, const Requested& then);
// The latest arrival of a payout that has one.
void requestTakingBack(Session* session, const PayoutRecord& payout, QWidget* over, const Requested& then);
// kind: apply_settlement, void_settlement or confirm_layout.
void requestOfFile(Session* session, const QString& kind, std::int64_t fileId, const QString& fileName,
                   const QString& provider, QWidget* over, const Requested& then);

} // namespace tekil::ui::reconciliation

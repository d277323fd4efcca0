// Asks, by the form of ui/pages/inbox/approvals, for what two people decide: an end for a case, another look at a
// payout, and the release of what a file proves.
#pragma once

#include "ui/records/cases/case_record.h"
#include "ui/records/files/file_record.h"
#include "ui/records/payouts/payout_record.h"
#include "ui/records/suggestions/proposal_record.h"

#include <functional>

namespace tekil::ui::reconciliation {

using Requested = std::function<void(const QString& requestId)>;

// act: as in CaseEnd. `then` is called once a request stands.
void requestEnd(Session* session, const QString& act, const QString& objectId, const CaseRecord& about, QWidget* over,
                const Requested& then);
void requestProposed(Session* session, const Proposal& proposal, QWidget* over, const Requested& then);
// The latest arrival of a payout that has one.
void requestTakingBack(Session* session, const PayoutRecord& payout, QWidget* over, const Requested& then);
// kind: apply_settlement or void_settlement.
void requestOfFile(Session* session, const QString& kind, std::int64_t fileId, const QString& fileName,
                   const QString& provider, QWidget* over, const Requested& then);

} // namespace tekil::ui::reconciliation

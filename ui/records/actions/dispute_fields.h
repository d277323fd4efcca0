// The form of record_dispute.
#pragma once

#include "ui/records/actions/request_dialog.h"

namespace tekil::ui::actions {

// A new dispute of the payment, or with `disputeId` an update of that one.
RequestSubject disputeSubject(RequestSubject payment, const QString& disputeId = {});

} // namespace tekil::ui::actions

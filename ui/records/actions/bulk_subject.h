// What RequestDialog needs for the kinds resolve_many_charged and resolve_many_not_charged.
#pragma once

#include "ui/records/actions/request_dialog.h"

namespace tekil::ui::actions {

// The ids name payments, refunds or withdrawals. Without any, the form has a field for a pasted list of references.
RequestSubject bulkSubject(const QString& kind, const QStringList& paymentIds);

} // namespace tekil::ui::actions

// The request form for resolving an Unknown refund.
#pragma once

#include "ui/records/actions/request_dialog.h"

namespace tekil::ui::actions {

struct UnknownRefund {
    QString id, invoice, provider;
};

// kind: "resolve_refunded" or "resolve_not_refunded".
RequestSubject refundSubject(const QString& kind, const UnknownRefund& refund);
QString refundActionText(const QString& kind); // of the button that opens the form

} // namespace tekil::ui::actions

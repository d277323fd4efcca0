// Why a payment failed, for lists.
#pragma once

#include <QString>

namespace tekil::ui {

// The meaning of an issuer's decline code or of one of Tekil's failure codes. An unknown code is returned as it is.
QString declineReason(const QString& code);

} // namespace tekil::ui

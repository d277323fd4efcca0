// The typed filter of the cases, in the language of the payment filter. It narrows the chosen scope.
#pragma once

#include "ui/records/payments/payment_syntax.h"

namespace tekil::ui::reconciliation {

payments::FilterTerms caseTerms();
QVector<PresetView> casePresets();

} // namespace tekil::ui::reconciliation

// The typed filter of the cases, in the language of the payment filter. It narrows the chosen scope.
#pragma once

#include "ui/records/payments/payment_syntax.h"

namespace tekil::ui::reconciliation {

std::variant<payments::PaymentFilter, payments::FilterProblem> parseCaseFilter(const QString& text,
                                                                               const payments::FilterClock& clock);
FilterSyntax caseSyntax();

} // namespace tekil::ui::reconciliation

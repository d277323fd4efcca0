// The words that narrow the list of unknown payments: as on the page of payments, those that say something here.
#pragma once

#include "ui/records/payments/payment_syntax.h"

namespace tekil::ui::recovery {

std::variant<payments::PaymentFilter, payments::FilterProblem> unknownFilter(const QString& text,
                                                                             const payments::FilterClock& clock);
FilterSyntax unknownSyntax();

} // namespace tekil::ui::recovery

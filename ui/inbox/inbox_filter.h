// The filter of the inbox: the payment filter's language, with the kind of item, its assignee and the role that can
// act.
#pragma once

#include "ui/records/payments/payment_syntax.h"

namespace tekil::ui::inbox {

std::variant<payments::PaymentFilter, payments::FilterProblem> inboxFilter(const QString& text,
                                                                           const payments::FilterClock& clock);
FilterSyntax inboxSyntax();

} // namespace tekil::ui::inbox

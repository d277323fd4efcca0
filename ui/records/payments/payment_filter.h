// The filter of the Payments list, and the terms by which other pages open it.
#pragma once

#include "ui/toolkit/db/filter.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

namespace tekil::ui::payments {

FilterSyntax paymentSyntax();

QString statusFilter(Shape status); // "state:awaiting_customer"
QString snakeCase(QString name); // of a status, as filters write it

// The filter for an amount that may be followed by its currency and its day. Empty for any other text.
QString filterOfAmount(const QString& words, const FilterClock& clock);

} // namespace tekil::ui::payments

// The filter of the message lists: "stage:webhook merchant:shop type:payment.completed payment:<id> invoice:45982".
// A word is a payment's id, or the beginning of an invoice.
#pragma once

#include "ui/toolkit/db/filter_syntax.h"

namespace tekil::ui::messages {

FilterSyntax messageSyntax();

} // namespace tekil::ui::messages

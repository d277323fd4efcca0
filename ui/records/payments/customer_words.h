// What the customer of a payment may be told: one plain sentence, true for what is proved and silent on what is not.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::payments {

// In the customer's language, whatever the window's is. Times are in the reader's zone, with its offset.
QString customerSentence(const PaymentRecord& record, Language language);

} // namespace tekil::ui::payments

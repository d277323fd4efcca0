// What a provider said about a refusal, a failed attempt on its page, or a pending operation.
#pragma once

#include "ui/records/payments/payment_words.h"

namespace tekil::ui::payments {

QVector<Fact> explanationFactsOf(const PaymentRecord& record);
QString refusalText(const PaymentRecord& record); // empty if there is no message

} // namespace tekil::ui::payments

// What a provider said about a refusal, a failed attempt on its page, or a pending operation.
#pragma once

#include "ui/records/payments/payment_words.h"

namespace tekil::ui::payments {

// The item of the record's evidence that supports no outcome; see console.record_of.
QJsonObject explanationOf(const PaymentRecord& record);
QVector<Fact> explanationFactsOf(const PaymentRecord& record);
QString refusalText(const PaymentRecord& record); // empty if there is no message

} // namespace tekil::ui::payments

// The stored events of a key, in sentences.
#pragma once

#include "ui/records/payments/payment_record.h"

namespace tekil::ui::history {

QString eventText(const payments::PaymentRecord& record, const payments::KeyEvent& event);
// What the sentence leaves out: the key and response of a request, or the evidence of an outcome.
QString eventDetails(const payments::PaymentRecord& record, const payments::KeyEvent& event);
QString roundedDuration(std::int64_t us); // "240 ms", "5 s", "2 min 05 s"

// The provider call that an event belongs to, if the record lists it.
const payments::Attempt* attemptOf(const payments::PaymentRecord& record, const payments::KeyEvent& event);
// Whether the event is of an operation that used the record's key before it.
bool isEarlierUse(const payments::PaymentRecord& record, const payments::KeyEvent& event);

} // namespace tekil::ui::history

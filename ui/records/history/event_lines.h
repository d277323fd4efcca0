// The arrows and notes that draw an event.
#pragma once

#include "ui/records/history/history_steps.h"

namespace tekil::ui::history {

QVector<SequenceLine> linesOf(const payments::PaymentRecord& record, const HistoryStep& step);
SequenceLine stateLine(const payments::PaymentRecord& record, Shape status);
// The response to a request, when its operation first leaves Processing. `storedStatus` is 0 once the key has expired.
SequenceLine firstResponse(Shape status, int storedStatus);

} // namespace tekil::ui::history

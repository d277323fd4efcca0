// The arrows and notes that draw an event.
#pragma once

#include "ui/records/history/history_steps.h"

namespace tekil::ui::history {

QVector<SequenceLine> linesOf(const payments::PaymentRecord& record, const HistoryStep& step);
SequenceLine stateLine(const payments::PaymentRecord& record, Shape status);
// The response to the record's own request, when it first leaves Processing. None if the key's record has expired.
QVector<SequenceLine> firstResponse(const payments::PaymentRecord& record, Shape status);

} // namespace tekil::ui::history

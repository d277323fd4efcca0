// A record's stored events as the steps of its sequence diagram: one step for each event, oldest first. Only repeats
// with the same response share a step.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/toolkit/widgets/diagrams/sequence_diagram.h"

namespace tekil::ui::history {

struct HistoryStep : SequenceStep {
    payments::KeyEvent event; // the first of its repeats; without a kind for a change of state that no event explains
    std::int64_t times = 1, lastUs = 0;
    QString details;
};

QVector<HistoryStep> stepsOf(const payments::PaymentRecord& record);

// Only payments store their changes of state. The other kinds have them in their events.
QVector<payments::StateChange> statusChangesOf(const payments::PaymentRecord& record);

} // namespace tekil::ui::history

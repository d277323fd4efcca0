// The events of a payment or a key, in sentences.
#pragma once

#include "ui/records/payments/payment_record.h"
#include "ui/widgets/diagrams/timeline.h"

namespace tekil::ui::payments {

// History: every event with its details. Raw: with its stored fields instead.
enum class TimelineKind : std::uint8_t { Summary, History, Raw };
QVector<TimelineGroup> timelineGroups();
QVector<TimelineEvent> timelineOf(const PaymentRecord& record, TimelineKind kind);

} // namespace tekil::ui::payments

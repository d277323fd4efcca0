// Outages, alarms, imports and restarts, as every chart marks them.
#pragma once

#include "ui/toolkit/db/connection.h"

namespace tekil::ui::charts {

struct TimeRange;

struct Mark {
    enum class Kind : std::uint8_t { Outage, Alarm, Import, Restart };
    Kind kind = Kind::Outage;
    std::int64_t at = 0; // Unix seconds
    std::optional<std::int64_t> endedAt = {}; // of an outage or alarm that is over
    QString subject = {}; // the provider, the alarm's subject or the engine's host
    QString text = {}; // "oldbank outage"
    QString cause = {}; // of an outage: as in console.provider_health
    int priority = 0; // of an alarm
};

Query marksQuery(TimeRange range);
QVector<Mark> marksOf(const Rows& rows); // in time order

} // namespace tekil::ui::charts

// The time ranges of a report on whole days of a time zone.
#pragma once

#include "ui/toolkit/charts/metric_history.h"

#include <QDate>
#include <QTimeZone>

namespace tekil::ui::insights {

using charts::TimeRange;

struct Period {
    enum class Step : std::uint8_t { Hour, Day, Week, Month, Year };

    QTimeZone zone;
    TimeRange current;
    TimeRange previous; // ends at the same point as `current` has reached now
    Step step = Step::Day;
    QVector<TimeRange> slices, previousSlices; // pairs, without those that lie in the future

    QString sliceName(qsizetype slice) const;
};

// Whole calendar months are compared with as many months before them, and other days with as many days.
Period periodOf(QDate first, QDate last, std::int64_t nowUs, const QTimeZone& zone);
QString rangeText(TimeRange range, const QTimeZone& zone); // "2026-03-01 – 2026-03-07 14:15"

} // namespace tekil::ui::insights

// Round ticks for the value and time axes of a chart.
#pragma once

#include "ui/toolkit/charts/metric_history.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <functional>

namespace tekil::ui::charts {

struct Tick {
    std::int64_t at = 0; // thousandths, or Unix seconds
    QString text;
};

// From zero to the first tick at or above `highest`, in at most `intervals` steps of 1, 2 or 5 times a power of ten.
QVector<Tick> valueTicks(std::int64_t highest, Unit unit, int intervals);

// Whole ticks of 1, 2 or 5 times a power of ten that include zero and cover both values.
QVector<Tick> valueTicks(std::int64_t lowest, std::int64_t highest, int intervals,
                         const std::function<QString(std::int64_t)>& textOf);

// Whole seconds, minutes, hours, days or months of the display time zone: the finest whose labels fit in `width`.
QVector<Tick> timeTicks(TimeRange range, int width, const std::function<int(const QString&)>& widthOfLabel);

} // namespace tekil::ui::charts

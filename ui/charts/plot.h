// The lines of one metric's chart.
#pragma once

#include "ui/charts/metric_history.h"

namespace tekil::ui::charts {

struct Point {
    std::int64_t at = 0; // the start of its bucket
    std::int64_t value = 0; // thousandths
};

struct Line {
    QString code; // for CSV: "p99"
    QString subject; // a merchant or provider; empty for the total
    QString label;
    QVector<Point> points; // in time order; a missing bucket is a gap
    std::int64_t peak() const;
};

struct Plot {
    QString metric;
    TimeRange range; // empty until something was read
    std::int64_t step = 1;
    MetricState state;
    QVector<Line> lines; // the main line first

    std::optional<std::int64_t> valueAt(const Line& line, std::int64_t second) const;
    // The top of the value axis. It includes the threshold unless that would flatten the lines.
    std::int64_t axisTop() const;
};

QStringList allMetrics(); // in the order of tekil.metric

// With a breakdown that applies to the metric: one line each for the four subjects with the highest peaks.
Plot plotOf(const QString& metric, const MetricHistory& history);

} // namespace tekil::ui::charts

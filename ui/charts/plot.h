// The lines of one metric's chart.
#pragma once

#include "ui/charts/metric_history.h"
#include "ui/charts/series_style.h"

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
    SeriesStyle style = {};
    bool isHidden = false; // another line is isolated
    std::int64_t peak() const;
    QString key() const { return subject.isEmpty() ? code : subject; }
};

struct Plot {
    QString metric;
    TimeRange range; // empty until something was read
    std::int64_t step = 1;
    MetricState state;
    QString statePeriod; // of state.value: "peak, last minute". Empty if the range does not end now
    Line total; // the main line of all subjects together
    QVector<Line> lines; // the main line first, or the subjects in the order of their ids

    bool isBySubject() const { return !lines.isEmpty() && !lines.front().subject.isEmpty(); }
    std::optional<std::int64_t> valueAt(const Line& line, std::int64_t second) const;
    std::int64_t highest() const; // of the visible lines
    // What the value axis must reach. It includes the threshold unless that is far above the lines.
    std::int64_t axisTop() const;
    // Merges buckets, keeping each peak, until at most `points` are left.
    void coarsen(int points);
};

QStringList mainMetrics(); // the five that every page shows first
QStringList allMetrics(); // in the order of tekil.metric, then the charts of refusals

// With a breakdown that applies to the metric: one line each for the four subjects with the highest peaks.
// `isolated` is the key of the only line to show. It is ignored if the chart cannot have that line.
Plot plotOf(const QString& metric, const MetricHistory& history, const QString& isolated = {});

} // namespace tekil::ui::charts

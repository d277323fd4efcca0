// The lines of one chart: a metric's, or those that a caller supplies.
#pragma once

#include "ui/toolkit/charts/metric_history.h"
#include "ui/toolkit/charts/series_style.h"

#include <functional>

namespace tekil::ui::charts {

struct Point {
    std::int64_t at = 0; // the start of its bucket
    std::int64_t value = 0; // thousandths of a metric's unit, or what Plot::valueText takes
};

struct Line {
    QString code; // for CSV: "p99"
    QString subject; // a merchant or provider; empty for the total
    QString label;
    QVector<Point> points; // in time order; a missing bucket is a gap, unless it is among Plot::sampled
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
    QVector<Mark> marks = {};
    QVector<std::int64_t> sampled
        = {}; // the buckets that were sampled, in order. A line passes over those without a value

    bool namesOutages = true;
    QString title = {}; // replaces the metric's
    bool hasHeadline = true; // without one, the legend comes first, and the time at the crosshair stands beside it
    // Each value holds until the next point, and the last until the end of the range. Points may be at any second.
    bool isStepped = false;
    bool isStacked = false; // each line lies on those before it. All must have their points at the same times
    // For values that are no metric's, such as minor units. Their axis has whole ticks, and reaches below zero if they
    // do.
    std::function<QString(std::int64_t)> axisText = {}, valueText = {};

    bool isBySubject() const { return !lines.isEmpty() && !lines.front().subject.isEmpty(); }
    std::optional<std::int64_t> valueAt(const Line& line, std::int64_t second) const;
    QVector<Point> drawnPoints(qsizetype line) const; // with the visible lines below it added, if they are stacked
    std::int64_t highest() const; // of the visible lines, as they are drawn
    std::int64_t lowest() const; // likewise; at most zero
    QString shownTitle() const;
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

// Only the main line, for the Overview. That of Unknown payments includes the refunds.
Plot tilePlotOf(const QString& metric, const MetricHistory& history);

} // namespace tekil::ui::charts

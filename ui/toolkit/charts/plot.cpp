#include "ui/toolkit/charts/plot.h"

#include "core/base/check.h"
#include "ui/toolkit/charts/refusal_plot.h"
#include "ui/toolkit/widgets/text/metric_text.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qsizetype kMostSubjects = 4;

struct LineSpec {
    Value value;
    const char* code;
    std::int64_t fromStep = 1; // at finer resolutions it would repeat another line
};

struct ChartSpec {
    QString metric;
    const char* statePeriod; // what the metric's value in console.metrics() covers
    QVector<LineSpec> lines; // a line's position is its colour
    QVector<Breakdown> breakdowns = {};
    QColor Tokens::* hue = nullptr; // of the main line, where the Overview's diagram has a colour for it
};

const QVector<ChartSpec>& chartSpecs()
{
    constexpr const char* kPeak = QT_TRANSLATE_NOOP("ChartLines", "peak");
    constexpr const char* kAverage = QT_TRANSLATE_NOOP("ChartLines", "average");
    constexpr const char* kNow = QT_TRANSLATE_NOOP("ChartLines", "now");
    constexpr const char* kMinute = QT_TRANSLATE_NOOP("ChartLines", "last minute");
    constexpr const char* kMinuteAverage = QT_TRANSLATE_NOOP("ChartLines", "average, last minute");
    static const QVector<Breakdown> merchant{Breakdown::Merchant}, both{Breakdown::Merchant, Breakdown::Provider};
    static const QVector<ChartSpec> specs{
        {u"peak_tps"_s, kMinute, {{Value::PeakTps, kPeak}, {Value::Tps, kAverage, 10}}, both},
        {u"latency"_s,
         QT_TRANSLATE_NOOP("ChartLines", "p99, last minute"),
         {{Value::PeakP99, QT_TRANSLATE_NOOP("ChartLines", "peak p99"), 300},
          {Value::P99, "p99"},
          {Value::P95, "p95"},
          {Value::P50, "p50"}},
         both},
        {u"duplicate_ratio"_s,
         kMinute,
         {{Value::PeakDuplicates, kPeak, 60}, {Value::Duplicates, kAverage}},
         merchant,
         &Tokens::processing},
        {u"unique_conflict_rate"_s,
         kMinuteAverage,
         {{Value::PeakConflicts, kPeak}, {Value::Conflicts, kAverage, 10}},
         merchant},
        {u"db_lock_wait"_s, kMinuteAverage, {{Value::PeakLockWait, kPeak, 60}, {Value::LockWait, kAverage}}},
        {u"hot_account_rate"_s, kMinute, {{Value::PeakHotAccount, kPeak, 60}, {Value::HotAccount, kAverage}}},
        {u"unknown_count"_s,
         kNow,
         {{Value::UnknownPayments, QT_TRANSLATE_NOOP("ChartLines", "payments")},
          {Value::UnknownRefunds, QT_TRANSLATE_NOOP("ChartLines", "refunds")}},
         both,
         &Tokens::unknown},
        {u"reconcile_age"_s, kNow, {{Value::ReconcileAge, kPeak}}, both},
        {u"outbox_backlog"_s, kNow, {{Value::OutboxBacklog, kPeak}}},
        {u"index_size"_s, kNow, {{Value::IndexSize, kPeak}}}};
    return specs;
}

Line lineOf(const LineSpec& spec, const QString& subject, const QVector<Sample>& samples)
{
    Line line{QString::fromLatin1(spec.code),
              subject,
              subject.isEmpty() ? QCoreApplication::translate("ChartLines", spec.code) : subject,
              {}};
    for (const Sample& sample : samples)
        if (const auto value = sample[spec.value])
            line.points.append({sample.at, *value});
    return line;
}

QVector<Line> subjectLines(const LineSpec& spec, const MetricHistory& history, const QString& isolated)
{
    QVector<Line> lines;
    for (const auto& [subject, samples] : history.bySubject.asKeyValueRange()) {
        lines << lineOf(spec, subject, samples);
        lines.last().style = styleAmong(history.subjectIds.value(subject), history.subjectIds.values());
    }
    std::ranges::stable_sort(lines, std::greater(),
                             [&](const Line& line) { return std::pair(line.subject == isolated, line.peak()); });
    lines.resize(std::min(lines.size(), kMostSubjects));
    std::ranges::sort(lines, {}, [&](const Line& line) { return history.subjectIds.value(line.subject); });
    return lines;
}

// On a page with a breakdown, colours belong to the subjects.
QVector<Line> totalLines(const ChartSpec& spec, const MetricHistory& history)
{
    QVector<Line> lines;
    for (int i = 0; i < spec.lines.size(); ++i)
        if (spec.lines.at(i).fromStep <= history.step) {
            lines << lineOf(spec.lines.at(i), {}, history.total);
            lines.last().style.color = i % kSeriesColors;
        }
    lines.front().style = {.hue = spec.hue};
    if (lines.size() <= 2 && history.breakdown != Breakdown::None)
        for (int i = 0; i < lines.size(); ++i)
            lines[i].style = {.color = i, .isNeutral = true};
    return lines;
}

void mergeBuckets(Line& line, std::int64_t step)
{
    QVector<Point> merged;
    for (const Point& point : std::as_const(line.points)) {
        if (const std::int64_t bucket = point.at / step * step; merged.isEmpty() || merged.last().at != bucket)
            merged.append({bucket, point.value});
        merged.last().value = std::max(merged.last().value, point.value);
    }
    line.points = merged;
}

} // namespace

std::int64_t Line::peak() const
{
    return points.isEmpty() ? 0 : std::ranges::max(points, {}, &Point::value).value;
}

std::optional<std::int64_t> Plot::valueAt(const Line& line, std::int64_t second) const
{
    if (isStepped) {
        const auto next = std::ranges::upper_bound(line.points, second, {}, &Point::at);
        return next == line.points.begin() ? std::nullopt : std::optional(std::prev(next)->value);
    }
    const std::int64_t bucket = second / step * step;
    const auto found = std::ranges::lower_bound(line.points, bucket, {}, &Point::at);
    return found != line.points.end() && found->at == bucket ? std::optional(found->value) : std::nullopt;
}

QVector<Point> Plot::drawnPoints(qsizetype line) const
{
    QVector<Point> points = lines.at(line).points;
    for (qsizetype below = 0; isStacked && below < line; ++below)
        for (Point& point : points)
            point.value += lines.at(below).isHidden ? 0 : valueAt(lines.at(below), point.at).value_or(0);
    return points;
}

std::int64_t Plot::highest() const
{
    std::int64_t top = 0;
    for (qsizetype i = 0; i < lines.size(); ++i)
        for (const Point& point : lines.at(i).isHidden ? QVector<Point>() : drawnPoints(i))
            top = std::max(top, point.value);
    return top;
}

std::int64_t Plot::lowest() const
{
    std::int64_t bottom = 0;
    for (qsizetype i = 0; i < lines.size(); ++i)
        for (const Point& point : lines.at(i).isHidden ? QVector<Point>() : drawnPoints(i))
            bottom = std::min(bottom, point.value);
    return bottom;
}

QString Plot::shownTitle() const
{
    return title.isEmpty() ? metricTitle(metric) : title;
}

std::int64_t Plot::axisTop() const
{
    if (axisText)
        return highest();
    const std::int64_t least = unitOf(metric) == Unit::Count ? 5'000 : 1'000; // a single item is not a spike
    const std::int64_t top = std::max(highest(), least);
    return state.threshold && *state.threshold <= 2 * top ? std::max(top, *state.threshold) : top;
}

void Plot::coarsen(int points)
{
    constexpr std::array kSteps{5, 10, 30, 60, 300, 900, 1'800, 3'600, 10'800, 21'600, 43'200, 86'400, 604'800};
    const auto* coarser = std::ranges::find_if(
        kSteps, [&](std::int64_t one) { return one % step == 0 && range.seconds() <= one * points; });
    if (range.seconds() <= step * points || coarser == kSteps.end())
        return;
    step = *coarser;
    mergeBuckets(total, step);
    for (Line& line : lines)
        mergeBuckets(line, step);
    for (std::int64_t& bucket : sampled)
        bucket = bucket / step * step;
    sampled.erase(std::unique(sampled.begin(), sampled.end()), sampled.end());
}

QStringList mainMetrics()
{
    return {u"peak_tps"_s, u"duplicate_ratio"_s, u"unknown_count"_s, u"reconcile_age"_s, u"outbox_backlog"_s};
}

QStringList allMetrics()
{
    QStringList metrics;
    for (const ChartSpec& spec : chartSpecs())
        metrics << spec.metric;
    return metrics + refusalCharts();
}

namespace {

Plot sampledPlot(const QString& metric, const MetricHistory& history, const QString& isolated)
{
    const auto spec = std::ranges::find(chartSpecs(), metric, &ChartSpec::metric);
    TEKIL_CHECK(spec != chartSpecs().end());
    const QVector<Line> totals = totalLines(*spec, history);
    Plot plot{metric,
              history.range,
              history.step,
              history.states.value(metric),
              history.endsNow ? QCoreApplication::translate("ChartLines", spec->statePeriod) : QString(),
              totals.front(),
              totals};
    if (spec->breakdowns.contains(history.breakdown) && !history.bySubject.isEmpty()) {
        const auto isShown = [&history](const LineSpec& line) { return line.fromStep <= history.step; };
        plot.lines = subjectLines(*std::ranges::find_if(spec->lines, isShown), history, isolated);
    }
    return plot;
}

} // namespace

Plot plotOf(const QString& metric, const MetricHistory& history, const QString& isolated)
{
    Plot plot = refusalCharts().contains(metric) ? refusalPlot(metric, history)
                                                 : sampledPlot(metric, history, isolated);
    plot.marks = history.marks;
    if (metric == u"latency") // a bucket without requests has no latency, but it is no gap in the samples
        for (const Sample& sample : history.total)
            plot.sampled << sample.at;
    if (std::ranges::count(plot.lines, isolated, &Line::key) > 0)
        for (Line& line : plot.lines)
            line.isHidden = line.key() != isolated;
    return plot;
}

Plot tilePlotOf(const QString& metric, const MetricHistory& history)
{
    Plot plot = plotOf(metric, history);
    if (metric == u"unknown_count") {
        plot.isStacked = true;
        plot.total.points = plot.drawnPoints(plot.lines.size() - 1);
        plot.isStacked = false;
        plot.title = wordOf(Shape::Unknown);
    }
    plot.lines = {plot.total};
    plot.namesOutages = metric == mainMetrics().front();
    return plot;
}

} // namespace tekil::ui::charts

#include "ui/charts/plot.h"

#include "core/base/check.h"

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
    QVector<LineSpec> lines;
    QVector<Breakdown> breakdowns = {};
};

const QVector<ChartSpec>& chartSpecs()
{
    constexpr const char* kPeak = QT_TRANSLATE_NOOP("ChartLines", "peak");
    constexpr const char* kAverage = QT_TRANSLATE_NOOP("ChartLines", "average");
    static const QVector<Breakdown> merchant{Breakdown::Merchant}, both{Breakdown::Merchant, Breakdown::Provider};
    static const QVector<ChartSpec> specs{
        {u"peak_tps"_s, {{Value::PeakTps, kPeak}, {Value::Tps, kAverage, 10}}, both},
        {u"latency"_s,
         {{Value::PeakP99, QT_TRANSLATE_NOOP("ChartLines", "peak p99"), 300},
          {Value::P99, "p99"},
          {Value::P95, "p95"},
          {Value::P50, "p50"}},
         both},
        {u"duplicate_ratio"_s, {{Value::PeakDuplicates, kPeak, 60}, {Value::Duplicates, kAverage}}, merchant},
        {u"unique_conflict_rate"_s, {{Value::PeakConflicts, kPeak}, {Value::Conflicts, kAverage, 10}}, merchant},
        {u"db_lock_wait"_s, {{Value::PeakLockWait, kPeak, 60}, {Value::LockWait, kAverage}}},
        {u"hot_account_rate"_s, {{Value::PeakHotAccount, kPeak, 60}, {Value::HotAccount, kAverage}}},
        {u"unknown_count"_s,
         {{Value::UnknownPayments, QT_TRANSLATE_NOOP("ChartLines", "payments")},
          {Value::UnknownRefunds, QT_TRANSLATE_NOOP("ChartLines", "refunds")}},
         both},
        {u"reconcile_age"_s, {{Value::ReconcileAge, kPeak}}, both},
        {u"outbox_backlog"_s, {{Value::OutboxBacklog, kPeak}}},
        {u"index_size"_s, {{Value::IndexSize, kPeak}}}};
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

} // namespace

std::int64_t Line::peak() const
{
    return points.isEmpty() ? 0 : std::ranges::max(points, {}, &Point::value).value;
}

std::optional<std::int64_t> Plot::valueAt(const Line& line, std::int64_t second) const
{
    const std::int64_t bucket = second / step * step;
    const auto found = std::ranges::lower_bound(line.points, bucket, {}, &Point::at);
    return found != line.points.end() && found->at == bucket ? std::optional(found->value) : std::nullopt;
}

std::int64_t Plot::axisTop() const
{
    std::int64_t top = 0;
    for (const Line& line : lines)
        top = std::max(top, line.peak());
    if (state.threshold && (top == 0 || *state.threshold <= top * 20))
        top = std::max(top, *state.threshold);
    return std::max<std::int64_t>(top, 1'000);
}

QStringList allMetrics()
{
    QStringList metrics;
    for (const ChartSpec& spec : chartSpecs())
        metrics << spec.metric;
    return metrics;
}

Plot plotOf(const QString& metric, const MetricHistory& history)
{
    const auto spec = std::ranges::find(chartSpecs(), metric, &ChartSpec::metric);
    TEKIL_CHECK(spec != chartSpecs().end());
    QVector<LineSpec> shown = spec->lines;
    shown.removeIf([&history](const LineSpec& line) { return line.fromStep > history.step; });
    Plot plot{metric, history.range, history.step, history.states.value(metric), {}};
    if (!spec->breakdowns.contains(history.breakdown) || history.bySubject.isEmpty()) {
        for (const LineSpec& line : std::as_const(shown))
            plot.lines << lineOf(line, {}, history.total);
        return plot;
    }
    for (const auto& [subject, samples] : history.bySubject.asKeyValueRange())
        plot.lines << lineOf(shown.front(), subject, samples);
    std::ranges::stable_sort(plot.lines, std::greater(), &Line::peak);
    plot.lines.resize(std::min(plot.lines.size(), kMostSubjects));
    return plot;
}

} // namespace tekil::ui::charts

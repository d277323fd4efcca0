#include "ui/toolkit/charts/refusal_plot.h"

#include "ui/toolkit/widgets/text/refusal_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qsizetype kMostRefusalLines = 4;

// A sampled bucket without refusals is zero; one that was not sampled stays a gap.
Line refusalLine(Line line, const RefusalSeries& series, const MetricHistory& history)
{
    for (const Sample& sample : history.total)
        line.points.append({sample.at, series.rates.value(sample.at)});
    return line;
}

} // namespace

QStringList refusalCharts()
{
    return {u"refusals_by_cause"_s, u"refusals_by_merchant"_s};
}

Plot refusalPlot(const QString& chart, const MetricHistory& history)
{
    const bool isByMerchant = chart.endsWith(u"merchant");
    const Line total = refusalLine({u"total"_s,
                                    {},
                                    QCoreApplication::translate("ChartLines", "total"),
                                    {},
                                    {.isNeutral = history.breakdown != Breakdown::None}},
                                   history.refusals.value(u"all"_s).value({}), history);
    const QMap<QString, RefusalSeries> all = history.refusals.value(isByMerchant ? u"merchant"_s : u"cause"_s);
    const auto idOf = [&](const QString& name) { return isByMerchant ? all[name].merchantId : refusalRank(name); };
    QList<std::int64_t> ids;
    for (const QString& name : all.keys())
        ids << idOf(name);
    QVector<Line> lines;
    for (const auto& [name, series] : all.asKeyValueRange()) {
        const QString merchant = name.isEmpty() ? QCoreApplication::translate("ChartLines", "not authenticated") : name;
        Line line = isByMerchant ? Line{u"average"_s, merchant, merchant, {}} : Line{name, {}, refusalCause(name), {}};
        line.style = name.isEmpty() ? SeriesStyle{.color = 1, .isNeutral = true} : styleAmong(idOf(name), ids);
        lines << refusalLine(line, series, history);
    }
    std::ranges::stable_sort(lines, std::greater(), &Line::peak);
    lines.resize(std::min(lines.size(), kMostRefusalLines));
    std::ranges::sort(lines, {}, &Line::label);
    return {chart,
            history.range,
            history.step,
            history.states.value(chart),
            history.endsNow ? QCoreApplication::translate("ChartLines", "average, last minute") : QString(),
            total,
            lines.isEmpty() ? QVector<Line>{total} : lines};
}

} // namespace tekil::ui::charts

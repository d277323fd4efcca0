// What a chart draws of a plot, without a database.
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "tests/support/ui_contrast.h"
#include "ui/toolkit/charts/metric_chart.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QTest>

using namespace tekil::test;
using namespace tekil::ui;
using namespace tekil::ui::charts;
using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kDay = 86'400, kStart = 20'000 * kDay;

Plot balances()
{
    Plot plot;
    plot.range = {kStart, kStart + 400 * kDay};
    plot.step = kDay;
    plot.title = u"Balance"_s;
    plot.hasHeadline = false;
    plot.isStepped = plot.isStacked = true;
    plot.axisText = [](std::int64_t minor) { return formatter().count(minor / 100); };
    plot.valueText = [](std::int64_t minor) { return formatter().money(minor, 2, u"TRY"_s); };
    const std::int64_t change = kStart + 100 * kDay + 7;
    plot.lines = {
        {u"available"_s, {}, u"Available"_s, {{kStart - 5, -20'000}, {change, 70'000}}, {.color = 0}},
        {u"reserved"_s, {}, u"Reserved"_s, {{kStart - 5, 0}, {change, 25'050}}, {.hue = &Tokens::processing}}};
    return plot;
}

} // namespace

class MetricChartTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSuppliedPlotIsSteppedStackedAndReadInItsOwnUnit()
    {
        MetricChart chart;
        MetricChart::link({&chart});
        chart.resize(800, 260);
        chart.setPlot(balances());
        chart.show();
        const qreal change = kStart + 100 * kDay + 7;
        const QVector<QPointF> steps{
            {kStart, -20'000}, {change, -20'000}, {change, 70'000}, {kStart + 400 * kDay, 70'000}};
        QCOMPARE(chart.drawnSegments(), QVector<QVector<QPointF>>{steps});
        QCOMPARE(chart.plot().highest(), 95'050);
        QCOMPARE(std::pair(chart.labels().axisBottom(), chart.labels().axisTop()),
                 (std::pair<std::int64_t, std::int64_t>(-50'000, 100'000)));
        QCOMPARE(chart.drawnFills().size(), 2);
        QCOMPARE(chart.drawnFills().front().rgb(), tokensFor(&chart).processing.rgb());
        QTest::keyClick(&chart, Qt::Key_Left);
        QVERIFY2(chart.accessibleDescription().endsWith(u"Available 700.00 TRY, Reserved 250.50 TRY"),
                 qPrintable(chart.accessibleDescription()));
        QCOMPARE(std::ranges::count(textsPaintedBy(chart), u"1,000"_s, &PaintedText::text), 1);
        QTest::keyClick(&chart, Qt::Key_Up); // only Reserved
        QCOMPARE(chart.plot().highest(), 25'050);
    }

    void latencyPassesOverQuietBucketsButNotOverMissingSamples()
    {
        MetricHistory history;
        history.range = {kStart, kStart + 8};
        for (const int second : {0, 1, 2, 3, 6, 7}) {
            history.total << Sample{kStart + second};
            if (second != 1 && second != 2)
                history.total.last().values.at(static_cast<std::size_t>(Value::P99)) = 5'000;
        }
        MetricChart chart(u"latency"_s, false);
        chart.setHistory(history);
        const QVector<QVector<QPointF>> expected{{{kStart, 5}, {kStart + 3, 5}}, {{kStart + 6, 5}, {kStart + 7, 5}}};
        QCOMPARE(chart.drawnSegments(), expected);
        QCOMPARE(chart.drawnFills().size(), 2);
        QCOMPARE(qRound(chart.drawnFills().front().alphaF() * 100), 10);
    }
};

TEKIL_TEST(MetricChartTest)

#include "metric_chart_test.moc"

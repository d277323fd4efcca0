// Chart ticks and series colours, without a window.
#include "tests/support/test_main.h"
#include "ui/toolkit/charts/axis.h"
#include "ui/toolkit/charts/plot.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QDateTime>
#include <QTest>

#include <cmath>

using namespace tekil::ui;
using namespace tekil::ui::charts;
using namespace Qt::Literals::StringLiterals;

namespace {

using Triple = std::array<double, 3>;
using Matrix = std::array<Triple, 3>;

// Normal vision, then protanopia, deuteranopia and tritanopia (Machado, Oliveira and Fernandes, 2009).
constexpr std::array<Matrix, 4> kVisions{
    {{{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}},
     {{{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}}},
     {{{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}}},
     {{{1.255528, -0.076749, -0.178779}, {-0.078411, 0.930809, 0.147602}, {0.004733, 0.691367, 0.303900}}}}};

Triple product(const Matrix& matrix, const Triple& in)
{
    Triple out{};
    std::ranges::transform(matrix, out.begin(),
                           [&in](const Triple& row) { return row[0] * in[0] + row[1] * in[1] + row[2] * in[2]; });
    return out;
}

Triple linearRgb(const QColor& color)
{
    Triple rgb{color.redF(), color.greenF(), color.blueF()};
    for (double& part : rgb)
        part = part <= 0.04045 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    return rgb;
}

Triple oklab(const QColor& color, const Matrix& vision)
{
    Triple rgb = product(vision, linearRgb(color));
    for (double& part : rgb)
        part = std::clamp(part, 0.0, 1.0);
    Triple cones = product(
        {{{0.412221, 0.536333, 0.051446}, {0.211903, 0.680700, 0.107397}, {0.088302, 0.281719, 0.629979}}}, rgb);
    for (double& part : cones)
        part = std::cbrt(part);
    return product(
        {{{0.210454, 0.793618, -0.004072}, {1.977998, -2.428592, 0.450594}, {0.025904, 0.782772, -0.808676}}}, cones);
}

double colorDistance(const QColor& one, const QColor& other, const Matrix& vision)
{
    const Triple a = oklab(one, vision), b = oklab(other, vision);
    return std::hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]);
}

double luminanceOf(const QColor& color)
{
    const Triple rgb = linearRgb(color);
    return 0.2126 * rgb[0] + 0.7152 * rgb[1] + 0.0722 * rgb[2];
}

QString joined(const QVector<Tick>& ticks)
{
    QStringList texts;
    for (const Tick& tick : ticks)
        texts << tick.text;
    return texts.join(u'|');
}

QString timeAxis(const QString& from, std::int64_t seconds, int width)
{
    const std::int64_t start = QDateTime::fromString(from, Qt::ISODate).toSecsSinceEpoch();
    return joined(timeTicks({start, start + seconds}, width, [](const QString& text) { return text.size() * 10; }));
}

} // namespace

class ChartAxisTest : public QObject {
    Q_OBJECT

    Formatter m_before;

private Q_SLOTS:
    void init()
    {
        m_before = formatter();
        setFormatter({Language::English, QTimeZone("Asia/Kolkata")});
    }
    void cleanup() { setFormatter(m_before); }

    void valueTicksAreRoundInTheUnitShown()
    {
        QCOMPARE(joined(valueTicks(33'300, Unit::Percent, 4)), u"0|10%|20%|30%|40%"_s);
        QCOMPARE(joined(valueTicks(43'000, Unit::Seconds, 3)), u"0|20 s|40 s|60 s"_s);
        QCOMPARE(joined(valueTicks(170'000, Unit::Seconds, 5)), u"0|1 min|2 min|3 min"_s);
        QCOMPARE(joined(valueTicks(96'000'000, Unit::Seconds, 3)), u"0|10 h|20 h|30 h"_s);
        QCOMPARE(joined(valueTicks(1'200'000, Unit::Milliseconds, 4)), u"0|0.5 s|1 s|1.5 s"_s);
        QCOMPARE(joined(valueTicks(1'000, Unit::Count, 5)), u"0|1"_s);
        QCOMPARE(joined(valueTicks(1'000LL * 1'400 * 1'024 * 1'024, Unit::Bytes, 3)), u"0|0.5 GiB|1 GiB|1.5 GiB"_s);
    }

    void timeTicksAreRoundOnTheWallClock()
    {
        QCOMPARE(timeAxis(u"2026-03-05T20:44:53+05:30"_s, 300, 300), u"20:45|20:46|20:47|20:48|20:49"_s);
        QCOMPARE(timeAxis(u"2026-03-05T20:44:53+05:30"_s, 20, 400), u"20:44:55|20:45:00|20:45:05|20:45:10"_s);
        QCOMPARE(timeAxis(u"2026-03-05T10:10:00+05:30"_s, 86'400, 240), u"12:00|18:00|6 Mar|06:00"_s);
        QCOMPARE(timeAxis(u"2026-03-05T10:10:00+05:30"_s, 365 * 86'400, 400), u"Apr 2026|Jul 2026|Oct 2026|Jan 2027"_s);
        setFormatter({Language::Turkish, QTimeZone("Europe/Berlin")}); // its clocks go forward on 29 March
        QCOMPARE(timeAxis(u"2026-03-28T17:00:00+01:00"_s, 86'400, 240), u"18:00|29 Mar|06:00|12:00|18:00"_s);
        QCOMPARE(timeAxis(u"2026-02-01T10:00:00+01:00"_s, 21 * 86'400, 240), u"2 Şub|9 Şub|16 Şub"_s);
    }

    void aThresholdFarAboveTheLinesDoesNotFlattenThem()
    {
        Plot plot;
        plot.metric = u"peak_tps"_s;
        plot.lines = {{u"peak"_s, {}, {}, {{0, 3'000}}}};
        plot.state.threshold = 50'000;
        QCOMPARE(plot.axisTop(), 3'000);
        plot.state.threshold = 5'000;
        QCOMPARE(plot.axisTop(), 5'000);
    }

    void seriesColoursAreDistinctForColourBlindReaders()
    {
        for (const Theme theme : {Theme::Light, Theme::Dark})
            for (int i = 0; i < kSeriesColors; ++i) {
                const Tokens& t = tokensOf(theme);
                const QColor color = seriesColor(i, theme);
                const double contrast = (luminanceOf(color) + 0.05) / (luminanceOf(t.base) + 0.05);
                QVERIFY2(std::max(contrast, 1 / contrast) >= 3, qPrintable(color.name()));
                for (const QColor& state : {t.processing, t.completed, t.failed, t.unknown, t.warning})
                    QVERIFY2(colorDistance(color, state, kVisions.front()) >= 0.08, qPrintable(color.name()));
                for (int other = 0; other < i; ++other)
                    for (const Matrix& vision : kVisions)
                        QVERIFY2(colorDistance(color, seriesColor(other, theme), vision) >= 0.1,
                                 qPrintable(color.name()));
            }
    }

    void merchantsThatShareAColourDifferInTheirDashes()
    {
        MetricHistory history;
        history.breakdown = Breakdown::Merchant;
        history.subjectIds = {{u"new"_s, 2 + kSeriesColors}, {u"old"_s, 2}};
        history.bySubject = {{u"new"_s, {}}, {u"old"_s, {}}};
        const Plot plot = plotOf(u"peak_tps"_s, history);
        QCOMPARE(plot.lines.at(0).style, (SeriesStyle{1, 0}));
        QCOMPARE(plot.lines.at(1).style, (SeriesStyle{1, 1}));
    }
};

TEKIL_TEST(ChartAxisTest)

#include "chart_axis_test.moc"

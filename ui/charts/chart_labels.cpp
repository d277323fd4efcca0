#include "ui/charts/chart_labels.h"

#include "ui/widgets/text/format.h"
#include "ui/widgets/text/metric_text.h"
#include "ui/widgets/theme/state_shape.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kDay = 86'400;
constexpr std::int64_t kSamplingLagSeconds = 15; // samples and rollups reach the database within this time

Shape alarmShape(int priority)
{
    return priority == 1 ? Shape::Alarm1 : priority == 2 ? Shape::Alarm2 : Shape::Alarm3;
}

// Returns the width of the text.
int draw(QPainter& painter, const QRect& box, Qt::Alignment side, const QString& text, const QFont& font,
         const QColor& color)
{
    painter.setFont(font);
    painter.setPen(color);
    painter.drawText(box, static_cast<int>(side | Qt::AlignVCenter) | Qt::TextDontClip, text);
    return QFontMetrics(font).horizontalAdvance(text);
}

} // namespace

QPen linePen(qsizetype index, const Tokens& tokens)
{
    const std::array pens{QPen(tokens.ink, 1.25), QPen(tokens.ink2, 1, Qt::DashLine), QPen(tokens.ink3, 1, Qt::DotLine),
                          QPen(tokens.flow, 1)};
    return pens.at(static_cast<std::size_t>(index) % pens.size());
}

ChartLabels::ChartLabels(const Plot& plot, QSize size, bool headline, std::optional<std::int64_t> crosshair)
    : m_plot(plot), m_headline(headline), m_crosshair(crosshair), m_top(plot.axisTop())
{
    m_title = QRect(px(16), px(6), size.width() - px(28), px(20));
    m_legendColumns = m_title.width() >= px(520) ? 4 : 2;
    m_legend = QRect(m_title.left(), m_title.bottom() + 1, m_title.width(),
                     plot.lines.size() > m_legendColumns ? px(34) : px(24));
    const int topLabel = QFontMetrics(faceFont(Face::Small)).horizontalAdvance(valueText(m_top, unitOf(plot.metric)));
    m_area = QRect(QPoint(std::max(px(60), topLabel + px(14)), m_legend.bottom() + px(3)),
                   QPoint(m_title.right(), size.height() - px(22)));
}

qreal ChartLabels::xOf(std::int64_t second) const
{
    const qreal share = qreal(second - m_plot.range.from) / qreal(std::max<std::int64_t>(m_plot.range.seconds(), 1));
    return m_area.left() + m_area.width() * std::clamp(share, 0.0, 1.0);
}

std::int64_t ChartLabels::secondAt(qreal x) const
{
    const std::int64_t offset = std::llround((x - m_area.left()) / std::max(m_area.width(), 1)
                                             * qreal(m_plot.range.seconds()));
    return m_plot.range.from + std::max<std::int64_t>(0, std::min(offset, m_plot.range.seconds() - 1));
}

qreal ChartLabels::yOf(std::int64_t value) const
{
    return m_area.top() + m_area.height() * (1 - qreal(value) / (qreal(m_top) * kHeadroom));
}

// Without a crosshair: the last point, unless the range ends in a gap.
std::int64_t ChartLabels::shownSecond() const
{
    std::int64_t last = 0;
    for (const Line& line : m_plot.lines)
        if (!line.points.isEmpty())
            last = std::max(last, line.points.last().at);
    return m_crosshair.value_or(last + m_plot.step + kSamplingLagSeconds >= m_plot.range.until ? last
                                                                                               : m_plot.range.until);
}

QStringList ChartLabels::values() const
{
    QStringList texts;
    for (const Line& line : m_plot.lines) {
        const auto value = m_headline && !m_crosshair ? m_plot.state.value : m_plot.valueAt(line, shownSecond());
        texts << (value ? valueText(*value, unitOf(m_plot.metric)) : u"–"_s);
    }
    return texts;
}

QString ChartLabels::timeText(std::int64_t second) const
{
    const std::int64_t us = second * 1'000'000;
    return m_plot.range.seconds() > kDay ? formatter().date(us)
                                         : formatter().shortTime(us).left(m_plot.step < 60 ? 8 : 5);
}

void ChartLabels::paint(QPainter& painter, const Tokens& tokens) const
{
    paintTitle(painter, tokens);
    if (m_plot.range.seconds() == 0)
        return;
    paintValues(painter, tokens);
    paintTimeAxis(painter, tokens);
    if (std::ranges::all_of(m_plot.lines, [](const Line& line) { return line.points.isEmpty(); })) {
        draw(painter, m_area, Qt::AlignHCenter, tr("No samples"), faceFont(Face::Second), tokens.ink3);
        return;
    }
    paintValueAxis(painter, tokens);
    paintMarkers(painter, tokens);
}

void ChartLabels::paintTitle(QPainter& painter, const Tokens& tokens) const
{
    QRect rest = m_title;
    if (m_plot.state.alarmPriority > 0) {
        drawShape(painter, QRect(rest.left(), rest.top() + px(2), px(16), px(16)),
                  alarmShape(m_plot.state.alarmPriority), Strength::Subject, tokens);
        rest.setLeft(rest.left() + px(22));
    }
    QString title = metricTitle(m_plot.metric);
    if (m_plot.metric == u"latency"_s && !m_plot.lines.value(0).subject.isEmpty())
        title += u' ' + QCoreApplication::translate("ChartLines", qPrintable(m_plot.lines.front().code));
    const QFont font = faceFont(Face::Second, QFont::DemiBold), small = faceFont(Face::Small);
    const int used = draw(painter, rest, Qt::AlignLeft,
                          QFontMetrics(font).elidedText(title, Qt::ElideRight, rest.width()), font, tokens.ink);
    if (!m_plot.state.threshold)
        return;
    const QString threshold = tr("threshold %1").arg(valueText(*m_plot.state.threshold, unitOf(m_plot.metric)));
    if (used + px(8) + QFontMetrics(small).horizontalAdvance(threshold) <= rest.width())
        draw(painter, rest, Qt::AlignRight, threshold, small, tokens.ink3);
}

void ChartLabels::paintValues(QPainter& painter, const Tokens& tokens) const
{
    const QStringList texts = values();
    if (texts.size() == 1 && m_plot.lines.front().subject.isEmpty()) {
        const bool alarmed = m_plot.state.alarmPriority > 0 && !m_crosshair;
        draw(painter, m_legend, Qt::AlignLeft, texts.front(), faceFont(Face::Title, QFont::DemiBold),
             alarmed ? hueOf(alarmShape(m_plot.state.alarmPriority), tokens) : tokens.ink);
        return;
    }
    const QFont labelFont = faceFont(Face::Small), valueFont = faceFont(Face::Second, QFont::Bold);
    const QSize size(m_legend.width() / m_legendColumns, m_legend.height() / (texts.size() > m_legendColumns ? 2 : 1));
    for (int i = 0; i < texts.size(); ++i) {
        QRect cell(m_legend.topLeft() + QPoint(i % m_legendColumns * size.width(), i / m_legendColumns * size.height()),
                   size);
        painter.setPen(linePen(i, tokens));
        painter.drawLine(QLineF(0, 0, px(15), 0).translated(cell.left(), cell.center().y() + 1.5));
        cell.adjust(px(20), 0, -px(4), 0);
        const int room = cell.width() - QFontMetrics(valueFont).horizontalAdvance(texts.at(i)) - px(5);
        const QString label = QFontMetrics(labelFont).elidedText(m_plot.lines.at(i).label, Qt::ElideMiddle, room);
        cell.setLeft(cell.left() + draw(painter, cell, Qt::AlignLeft, label, labelFont, tokens.ink2) + px(5));
        draw(painter, cell, Qt::AlignLeft, texts.at(i), valueFont, tokens.ink);
    }
}

void ChartLabels::paintValueAxis(QPainter& painter, const Tokens& tokens) const
{
    const auto label = [&](std::int64_t value, const QString& text) {
        const QRect box(0, qRound(yOf(value)) - px(7), m_area.left() - px(6), px(14));
        draw(painter, box, Qt::AlignRight, text, faceFont(Face::Small), tokens.ink3);
    };
    label(m_top, valueText(m_top, unitOf(m_plot.metric)));
    if (m_area.height() > px(20))
        label(0, u"0"_s);
    if (const auto threshold = m_plot.state.threshold; threshold && *threshold <= m_top) {
        QPen pen(*threshold < m_top ? tokens.ink : tokens.control, 1, Qt::SolidLine, Qt::FlatCap);
        pen.setDashPattern({3, 3});
        painter.setPen(pen);
        const qreal y = std::floor(yOf(*threshold)) + 0.5;
        painter.drawLine(QLineF(m_area.left(), y, m_area.right(), y));
    }
}

void ChartLabels::paintTimeAxis(QPainter& painter, const Tokens& tokens) const
{
    const QRect row(m_area.left(), m_area.bottom() + px(3), m_area.width(), px(18));
    const QFont font = faceFont(Face::Small);
    drawHairline(painter, row, Qt::TopEdge, tokens.line);
    if (m_crosshair) {
        const std::int64_t bucket = *m_crosshair / m_plot.step * m_plot.step;
        const QString text = formatter().date(bucket * 1'000'000) + u' ' + formatter().shortTime(bucket * 1'000'000);
        const int width = QFontMetrics(font).horizontalAdvance(text);
        const int left = std::min(std::max(qRound(xOf(bucket)) - width / 2, row.left()), row.right() - width);
        draw(painter, QRect(left, row.top(), width, row.height()), Qt::AlignLeft, text, font, tokens.ink);
        return;
    }
    const int width = draw(painter, row, Qt::AlignRight, timeText(m_plot.range.until), font, tokens.ink3) + px(12);
    if (row.width() > 2 * width)
        draw(painter, row, Qt::AlignLeft, timeText(m_plot.range.from), font, tokens.ink3);
    if (row.width() > 3 * width)
        draw(painter, row, Qt::AlignHCenter, timeText(m_plot.range.from + m_plot.range.seconds() / 2), font,
             tokens.ink3);
}

void ChartLabels::paintMarkers(QPainter& painter, const Tokens& tokens) const
{
    const std::int64_t bucket = shownSecond() / m_plot.step * m_plot.step;
    if (m_crosshair)
        drawHairline(painter, QRectF(xOf(bucket), m_area.top(), 1, m_area.height()), Qt::LeftEdge, tokens.control);
    painter.setPen(Qt::NoPen);
    for (qsizetype i = 0; i < m_plot.lines.size(); ++i)
        if (const auto value = m_plot.valueAt(m_plot.lines.at(i), bucket)) {
            painter.setBrush(linePen(i, tokens).color());
            painter.drawEllipse(QPointF(xOf(bucket), yOf(*value)), 2.5, 2.5);
        }
}

} // namespace tekil::ui::charts

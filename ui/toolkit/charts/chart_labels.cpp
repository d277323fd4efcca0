#include "ui/toolkit/charts/chart_labels.h"

#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <utility>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kMostMarkLines = 8;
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

void drawInRoom(QPainter& painter, const QRect& box, const QString& text, const QFont& font, const QColor& color)
{
    draw(painter, box, Qt::AlignLeft, elideWhole(QFontMetrics(font), text, box.width()), font, color);
}

// Centred on `x`, but inside `row`.
QRect labelBox(const QString& text, qreal x, const QRect& row)
{
    const int width = QFontMetrics(faceFont(Face::Small)).horizontalAdvance(text);
    return {std::min(std::max(qRound(x) - width / 2, row.left()), row.right() - width), row.top(), width, row.height()};
}

// An alarm is a triangle, an import an arrow that points down, and a restart a ring.
void drawMark(QPainter& painter, QPointF centre, const Mark& mark, const Tokens& tokens)
{
    const qreal r = px(4);
    QPainterPath path;
    if (mark.kind == Mark::Kind::Alarm) {
        path.addPolygon(QPolygonF({{0, -r}, {r + 0.5, r}, {-r - 0.5, r}}));
        painter.fillPath(path.translated(centre), hueOf(alarmShape(mark.priority), tokens));
        return;
    }
    if (mark.kind == Mark::Kind::Import) {
        path.addPolygon(QPolygonF(QList<QPointF>{{0, -r}, {0, r}}));
        path.addPolygon(QPolygonF({{1 - r, 1}, {0, r}, {r - 1, 1}}));
    } else {
        path.addEllipse(QPointF(), r - 1, r - 1);
    }
    painter.strokePath(path.translated(centre), QPen(tokens.ink2, 1.3, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
}

} // namespace

ChartLabels::ChartLabels(const Plot& plot, QSize size, std::optional<std::int64_t> crosshair, bool isTile)
    : m_plot(plot), m_crosshair(crosshair), m_isTile(isTile), m_title(px(16), px(6), size.width() - px(30), px(20)),
      m_headline(m_title.left(), m_title.bottom() + 1, m_title.width(), plot.hasHeadline ? px(24) : 0)
{
    int top = plot.hasHeadline ? m_headline.bottom() + 1 : m_title.top(); // the legend then replaces the title
    if (hasLegend())
        top += placeLegend(top);
    top += px(12); // for the marks, and the upper half of the highest tick's label
    const int bottom = size.height() - px(24), intervals = isTile ? 5 : std::clamp((bottom - top) / px(24), 1, 5);
    m_valueTicks = plot.axisText ? valueTicks(plot.lowest(), plot.axisTop(), intervals, plot.axisText)
                                 : valueTicks(plot.axisTop(), unitOf(plot.metric), intervals);
    if (isTile)
        m_valueTicks = {m_valueTicks.first(), m_valueTicks.last()};
    int widest = 0;
    for (const Tick& tick : std::as_const(m_valueTicks))
        widest = std::max(widest, QFontMetrics(faceFont(Face::Small)).horizontalAdvance(tick.text));
    m_area = QRect(QPoint(std::max(px(isTile || size.width() < px(280) ? 44 : 60), widest + px(isTile ? 12 : 20)), top),
                   QPoint(m_title.right(), bottom));
}

int ChartLabels::placeLegend(int top)
{
    const auto entries = static_cast<int>(m_plot.lines.size());
    const QFontMetrics metrics(faceFont(Face::Small, QFont::Bold));
    const int value = m_plot.valueText ? px(32)
                                             + std::max(metrics.horizontalAdvance(textOf(m_plot.highest())),
                                                        metrics.horizontalAdvance(textOf(m_plot.lowest())))
                                       : 0;
    int wanted = 0; // for the longest label with its line and a value
    for (const Line& line : m_plot.lines)
        wanted = std::max(wanted,
                          std::max(px(84), value) + QFontMetrics(faceFont(Face::Small)).horizontalAdvance(line.label));
    const int fitting = std::max((m_title.width() + px(8)) / wanted, 1), rows = (entries + fitting - 1) / fitting;
    m_legendColumns = (entries + rows - 1) / rows;
    m_firstEntry = QRect(m_title.left() - px(4), top,
                         std::min((m_title.width() + px(8)) / m_legendColumns, std::max(wanted, px(160))),
                         px(rows == 1 ? 22 : 18));
    return rows * m_firstEntry.height();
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
    return m_area.top() + m_area.height() * (qreal(axisTop()) - qreal(value)) / qreal(axisTop() - axisBottom());
}

// Without a crosshair: the last point, unless the range ends in a gap.
std::int64_t ChartLabels::markedSecond() const
{
    if (m_plot.isStepped)
        return m_crosshair.value_or(m_plot.range.until);
    std::int64_t last = 0;
    for (const Line& line : m_plot.lines)
        if (!line.points.isEmpty())
            last = std::max(last, line.points.last().at);
    return m_crosshair.value_or(last + m_plot.step + kSamplingLagSeconds >= m_plot.range.until ? last
                                                                                               : m_plot.range.until);
}

QRect ChartLabels::legendEntry(qsizetype line) const
{
    const auto index = static_cast<int>(line);
    return m_firstEntry.translated(index % m_legendColumns * m_firstEntry.width(),
                                   index / m_legendColumns * m_firstEntry.height());
}

qsizetype ChartLabels::legendEntryAt(QPoint position) const
{
    for (qsizetype i = 0; hasLegend() && i < m_plot.lines.size(); ++i)
        if (legendEntry(i).contains(position))
            return i;
    return -1;
}

bool ChartLabels::hasSamples() const
{
    return std::ranges::any_of(m_plot.lines, [](const Line& line) { return !line.points.isEmpty(); });
}

QString ChartLabels::textOf(std::optional<std::int64_t> value) const
{
    if (!value)
        return u"–"_s;
    return m_plot.valueText ? m_plot.valueText(*value) : valueText(*value, unitOf(m_plot.metric));
}

ChartLabels::Headline ChartLabels::headline() const
{
    const auto about = [this](const QString& period) {
        return m_plot.isBySubject() ? tr("total · %1").arg(period) : period;
    };
    if (!m_crosshair && !m_plot.statePeriod.isEmpty())
        return {textOf(m_plot.state.value),
                m_plot.state.note.isEmpty() ? about(m_plot.statePeriod) : m_plot.state.note};
    const Line& line = m_plot.total;
    const QString name = m_plot.lines.size() > 1 && !m_plot.isBySubject() ? line.label + u" · "_s : QString();
    if (m_crosshair)
        return {textOf(m_plot.valueAt(line, *m_crosshair)), about(name + timeText(*m_crosshair))};
    return {textOf(line.points.isEmpty() ? std::nullopt : std::optional(line.peak())),
            about((line.code == u"peak" ? QString() : name) + tr("highest in this range"))};
}

QStringList ChartLabels::values() const
{
    QStringList texts;
    for (const Line& line : m_plot.lines)
        if (m_crosshair)
            texts << textOf(m_plot.valueAt(line, *m_crosshair));
    return texts;
}

QString ChartLabels::timeText(std::int64_t second) const
{
    const std::int64_t from = second / m_plot.step * m_plot.step;
    const auto clock = [this](std::int64_t at) {
        return formatter().shortTime(at * 1'000'000).left(m_plot.step < 60 ? 8 : 5);
    };
    const auto date = [](std::int64_t at) { return formatter().date(at * 1'000'000); };
    if (m_plot.step >= kDay)
        return m_plot.step == kDay ? date(from) : date(from) + u" – "_s + date(from + m_plot.step - kDay);
    const QString time = m_plot.step == 1 ? clock(from) : clock(from) + u'–' + clock(from + m_plot.step);
    return m_plot.range.seconds() > kDay ? date(from) + u' ' + time : time;
}

QStringList ChartLabels::marksAtCrosshair() const
{
    if (!m_crosshair)
        return {};
    const std::int64_t bucket = *m_crosshair / m_plot.step * m_plot.step;
    const std::int64_t reach = m_plot.range.seconds() * px(4) / std::max(m_area.width(), 1); // half a mark's width
    const std::int64_t from = std::min(bucket, *m_crosshair - reach);
    const std::int64_t until = std::max(bucket + m_plot.step, *m_crosshair + reach);
    QStringList texts;
    for (const Mark& mark : m_plot.marks) {
        const std::int64_t last = mark.kind == Mark::Kind::Outage ? mark.endedAt.value_or(until) : mark.at;
        if (mark.at < until && last >= from && !texts.contains(mark.text))
            texts << mark.text;
    }
    return texts;
}

QVector<Tick> ChartLabels::shownTimeTicks() const
{
    const QFontMetrics metrics(faceFont(Face::Small));
    return timeTicks(m_plot.range, m_area.width(),
                     [&](const QString& label) { return metrics.horizontalAdvance(label) + px(m_isTile ? 32 : 24); });
}

void ChartLabels::paintGrid(QPainter& painter, const Tokens& tokens) const
{
    paintOutages(painter, tokens);
    paintMarks(painter, tokens);
    if (!hasSamples())
        return;
    for (const Tick& tick : m_isTile ? QVector<Tick>() : shownTimeTicks())
        drawHairline(painter, QRectF(std::floor(xOf(tick.at)), m_area.top(), 1, m_area.height() + px(3)), Qt::LeftEdge,
                     tokens.line);
    for (const Tick& tick : m_valueTicks)
        drawHairline(painter, QRectF(m_area.left(), std::floor(yOf(tick.at)), m_area.width(), 1), Qt::TopEdge,
                     tick.at == 0 ? tokens.lineStrong : tokens.line);
}

void ChartLabels::paintOutages(QPainter& painter, const Tokens& tokens) const
{
    QColor tint = tokens.warning;
    tint.setAlphaF(0.14F);
    const QString label = tr("outage");
    bool isNamed = !m_plot.namesOutages || !hasSamples(); // the first band names them all
    for (const Mark& mark : m_plot.marks) {
        if (mark.kind != Mark::Kind::Outage)
            continue;
        const qreal left = xOf(mark.at), width = xOf(mark.endedAt.value_or(m_plot.range.until)) - left;
        painter.fillRect(QRectF(left, m_area.top(), std::max<qreal>(width, px(2)), m_area.height()), tint);
        const QRect box = labelBox(label, left + width / 2,
                                   QRect(m_area.left(), m_area.top() + px(2), m_area.width(), px(14)));
        if (!std::exchange(isNamed, true))
            draw(painter, box, Qt::AlignLeft, label, faceFont(Face::Small), tokens.warning);
    }
}

// Marks never cover each other: alarms get their places first, and imports last.
void ChartLabels::paintMarks(QPainter& painter, const Tokens& tokens) const
{
    QVector<Mark> marks = m_plot.marks;
    marks.removeIf([](const Mark& mark) { return mark.kind == Mark::Kind::Outage; });
    std::ranges::stable_sort(marks, {}, [](const Mark& mark) {
        return std::tuple(mark.kind != Mark::Kind::Alarm, mark.kind != Mark::Kind::Restart, mark.priority);
    });
    QVector<qreal> taken;
    for (const Mark& mark : std::as_const(marks)) {
        const qreal x = std::floor(xOf(mark.at)) + 0.5;
        if (std::ranges::any_of(taken, [x](qreal other) { return std::abs(other - x) < px(10); }))
            continue;
        taken << x;
        drawMark(painter, {x, qreal(m_area.top() - px(6))}, mark, tokens);
        painter.setPen(QPen(tokens.lineStrong, 1, Qt::DotLine));
        if (mark.kind != Mark::Kind::Import && taken.size() <= kMostMarkLines)
            painter.drawLine(QLineF(x, m_area.top() + 1, x, m_area.bottom()));
    }
}

void ChartLabels::paint(QPainter& painter, const Tokens& tokens, qsizetype hoveredEntry) const
{
    paintTitle(painter, tokens);
    if (m_plot.range.seconds() == 0)
        return;
    if (m_plot.hasHeadline)
        paintHeadline(painter, tokens);
    paintLegend(painter, tokens, hoveredEntry);
    paintTimeAxis(painter, tokens);
    if (!hasSamples()) {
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
    QString title = m_plot.hasHeadline ? m_plot.shownTitle() : QString();
    if (m_plot.metric == u"latency"_s && m_plot.isBySubject())
        title += u' ' + QCoreApplication::translate("ChartLines", qPrintable(m_plot.lines.front().code));
    const QFont font = faceFont(Face::Second, QFont::DemiBold), small = faceFont(Face::Small);
    const int used = draw(painter, rest, Qt::AlignLeft, elideWhole(QFontMetrics(font), title, rest.width()), font,
                          m_isTile ? tokens.ink2 : tokens.ink);
    rest.setLeft(rest.left() + used + px(8));
    QStringList readout = m_isTile ? QStringList() : marksAtCrosshair();
    if (m_crosshair && !m_plot.hasHeadline)
        readout.prepend(timeText(*m_crosshair));
    if (!readout.isEmpty()) {
        draw(painter, rest, Qt::AlignRight, elideWhole(QFontMetrics(small), readout.join(u" · "_s), rest.width()),
             small, tokens.ink);
        return;
    }
    const QString threshold = tr("threshold %1").arg(textOf(m_plot.state.threshold));
    if (m_plot.state.threshold && QFontMetrics(small).horizontalAdvance(threshold) <= rest.width())
        draw(painter, rest, Qt::AlignRight, threshold, small, tokens.ink3);
}

void ChartLabels::paintHeadline(QPainter& painter, const Tokens& tokens) const
{
    const Headline text = headline();
    const bool alarmed = m_plot.state.alarmPriority > 0 && !m_crosshair && !m_plot.statePeriod.isEmpty();
    const bool asks = m_plot.metric == u"unknown_count" && !m_crosshair && m_plot.state.value > 0;
    const QColor usual = asks ? tokens.unknown : tokens.ink;
    const int used = draw(painter, m_headline, Qt::AlignLeft, text.value, faceFont(Face::Title, QFont::Bold),
                          !alarmed                          ? usual
                          : m_plot.state.alarmPriority == 1 ? tokens.failed
                                                            : tokens.warning);
    const QStringList marks = m_isTile ? marksAtCrosshair() : QStringList();
    drawInRoom(painter, m_headline.adjusted(used + px(8), px(6), 0, 0),
               marks.isEmpty() ? text.period : marks.join(u" · "_s), faceFont(Face::Small), tokens.ink2);
}

void ChartLabels::paintLegend(QPainter& painter, const Tokens& tokens, qsizetype hoveredEntry) const
{
    const QFont labelFont = faceFont(Face::Small), valueFont = faceFont(Face::Small, QFont::Bold);
    const QStringList texts = values();
    const bool isolates = std::ranges::any_of(m_plot.lines, &Line::isHidden);
    for (qsizetype i = 0; hasLegend() && i < m_plot.lines.size(); ++i) {
        const Line& line = m_plot.lines.at(i);
        QRect cell = legendEntry(i);
        if (const bool isolated = isolates && !line.isHidden; isolated || i == hoveredEntry) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(isolated ? tokens.selection : tokens.hover);
            painter.drawRoundedRect(cell, px(3), px(3));
        }
        QPen pen = seriesPen(line.style, tokens);
        pen.setWidthF(line.isHidden ? 1 : line.style.dash > 0 ? 2 : 3);
        painter.setPen(pen);
        painter.drawLine(QLineF(px(4), 0, px(18), 0).translated(cell.left(), cell.center().y() + 1.5));
        cell.adjust(px(23), 0, -px(2), 0);
        const int room = cell.width() - QFontMetrics(valueFont).horizontalAdvance(texts.value(i)) - px(5);
        const QString label = QFontMetrics(labelFont).elidedText(line.label, Qt::ElideMiddle, room);
        const int used = draw(painter, cell, Qt::AlignLeft, label, labelFont, line.isHidden ? tokens.ink3 : tokens.ink);
        draw(painter, cell.adjusted(used + px(5), 0, 0, 0), Qt::AlignLeft, texts.value(i), valueFont,
             line.isHidden ? tokens.ink3 : tokens.ink);
    }
}

void ChartLabels::paintValueAxis(QPainter& painter, const Tokens& tokens) const
{
    for (const Tick& tick : m_valueTicks)
        if (tick.at != 0 || m_area.height() >= px(14))
            draw(painter, QRect(0, qRound(yOf(tick.at)) - px(7), m_area.left() - px(6), px(14)), Qt::AlignRight,
                 tick.text, faceFont(Face::Small), tokens.ink3);
    if (const auto threshold = m_plot.state.threshold; threshold && *threshold <= axisTop()) {
        QPen pen(m_plot.highest() > *threshold ? tokens.ink : tokens.control, 1, Qt::SolidLine, Qt::FlatCap);
        pen.setDashPattern({3, 3});
        painter.setPen(pen);
        const qreal y = std::floor(yOf(*threshold)) + 0.5;
        painter.drawLine(QLineF(m_area.left(), y, m_area.right(), y));
    }
}

void ChartLabels::paintTimeAxis(QPainter& painter, const Tokens& tokens) const
{
    const QRect row(m_area.left() - px(4), m_area.bottom() + px(4), m_area.width() + px(14), px(18));
    // A label is never moved off its tick.
    for (const Tick& tick : shownTimeTicks())
        if (const QRect box = labelBox(tick.text, xOf(tick.at), row);
            std::abs(box.center().x() - xOf(tick.at)) <= px(6))
            draw(painter, box, Qt::AlignLeft, tick.text, faceFont(Face::Small), tokens.ink3);
}

void ChartLabels::paintMarkers(QPainter& painter, const Tokens& tokens) const
{
    const std::int64_t second = m_plot.isStepped ? markedSecond() : markedSecond() / m_plot.step * m_plot.step;
    if (m_crosshair)
        drawHairline(painter, QRectF(xOf(second), m_area.top(), 1, m_area.height()), Qt::LeftEdge, tokens.control);
    painter.setPen(Qt::NoPen);
    std::int64_t below = 0;
    for (const Line& line : m_plot.lines)
        if (const auto value = m_plot.valueAt(line, second); value && !line.isHidden) {
            painter.setBrush(seriesPen(line.style, tokens).color());
            painter.drawEllipse(QPointF(xOf(second), yOf(below + *value)), 2.5, 2.5);
            below += m_plot.isStacked ? *value : 0;
        }
}

} // namespace tekil::ui::charts

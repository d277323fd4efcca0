#include "ui/pages/books/insights/trend_chart.h"

#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QPainter>

#include <algorithm>

namespace tekil::ui::insights {

using namespace Qt::Literals::StringLiterals;

namespace {

QPen trendPen(bool isCurrent, const Tokens& tokens)
{
    return isCurrent ? QPen(tokens.ink, 1.5) : QPen(tokens.control, 1.5, Qt::DashLine);
}

} // namespace

TrendChart::TrendChart()
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void TrendChart::setRows(const QString& title, const QVector<Comparison>& rows, const QTimeZone& zone)
{
    m_zone = zone;
    const bool isSamePeriod = rows.size() == m_rows.size();
    m_rows = rows;
    m_ticks = valueTicks();
    setAccessibleName(tr("Trend: %1").arg(title));
    choose(isSamePeriod ? m_chosen : rows.size() - 1);
}

QSize TrendChart::minimumSizeHint() const
{
    return {px(260), px(150)};
}

QVector<charts::Tick> TrendChart::valueTicks() const
{
    constexpr std::int64_t kHighest = 1'000'000'000'000'000'000, kIntervals = 5;
    Amount highest;
    for (const Comparison& row : m_rows)
        for (const std::optional<Amount>& value : {row.now.value, row.before.value})
            if (value && value->minor >= highest.minor)
                highest = {std::min(value->minor, kHighest), value->exponent, value->currency};
    std::int64_t step = 1;
    for (int i = 0; step * kIntervals < highest.minor; ++i) // 1, 2, 5, 10
        step = i % 3 == 1 ? step / 2 * 5 : step * 2;
    Amount label{step, highest.exponent, highest.currency};
    for (; label.exponent > 0 && label.minor % 10 == 0; --label.exponent)
        label.minor /= 10;
    QVector<charts::Tick> ticks;
    for (std::int64_t i = 0; i < 2 || ticks.last().at < highest.minor; ++i)
        ticks.append({i * step, figureText(Amount{i * label.minor, label.exponent, label.currency}).trimmed()});
    return ticks;
}

QRectF TrendChart::plotArea() const
{
    int labels = 0;
    for (const charts::Tick& tick : m_ticks)
        labels = std::max(labels, QFontMetrics(faceFont(Face::Small)).horizontalAdvance(tick.text));
    return QRectF(rect()).adjusted(px(24) + labels, px(62), -px(16), -px(28));
}

qreal TrendChart::xOf(qsizetype row) const
{
    const QRectF area = plotArea();
    return area.left() + area.width() * (qreal(row) + 0.5) / qreal(m_rows.size());
}

void TrendChart::choose(qsizetype row)
{
    m_chosen = std::min(std::max<qsizetype>(row, 0), m_rows.size() - 1);
    setAccessibleDescription(valuesText());
    update();
}

QString TrendChart::valuesText() const
{
    if (m_chosen < 0)
        return {};
    const Comparison& row = m_rows.at(m_chosen);
    return tr("%1: %2, before %3").arg(row.name, figureText(row.now.value), figureText(row.before.value));
}

void TrendChart::paintEvent(QPaintEvent* /*event*/)
{
    const Tokens& tokens = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), tokens.base);
    if (m_chosen >= 0) {
        const QRectF area = plotArea();
        const qreal slice = area.width() / qreal(m_rows.size());
        painter.fillRect(QRectF(xOf(m_chosen) - slice / 2, area.top(), slice, area.height()), tokens.hover);
        paintAxes(painter, m_ticks);
        painter.setRenderHint(QPainter::Antialiasing);
        int x = px(16);
        for (const bool isCurrent : {true, false}) {
            const QString name = isCurrent ? tr("This period") : tr("Period before");
            painter.setPen(trendPen(isCurrent, tokens));
            painter.drawLine(x, px(12), x + px(20), px(12));
            painter.setPen(tokens.ink2);
            painter.drawText(x + px(26), px(16), name);
            x += px(42) + painter.fontMetrics().horizontalAdvance(name);
        }
        painter.setPen(tokens.ink);
        painter.setFont(faceFont(Face::Second));
        painter.drawText(QRect(px(16), px(23), width() - px(24), px(34)), Qt::TextWordWrap, valuesText());
        for (const bool isCurrent : {false, true}) {
            painter.setPen(trendPen(isCurrent, tokens));
            paintLine(painter, isCurrent ? &Comparison::now : &Comparison::before, m_ticks.last().at);
        }
    }
    if (hasFocus())
        drawRing(painter, rect(), px(2), px(4), tokens.focus);
}

void TrendChart::paintAxes(QPainter& painter, const QVector<charts::Tick>& ticks) const
{
    const Tokens& tokens = tokensFor(this);
    const QRectF area = plotArea();
    painter.setFont(faceFont(Face::Small));
    painter.setPen(tokens.ink3);
    for (const charts::Tick& tick : ticks) {
        const qreal y = area.bottom() - area.height() * qreal(tick.at) / qreal(ticks.last().at);
        drawHairline(painter, QRectF(area.left(), y, area.width(), 1), Qt::TopEdge, tokens.line);
        painter.drawText(QRectF(0, y - px(8), area.left() - px(8), px(16)), Qt::AlignRight | Qt::AlignVCenter,
                         tick.text);
    }
    const TimeRange first = m_rows.front().range;
    const bool isHourly = first.seconds() <= 3'600;
    const QLocale locale(formatter().language() == Language::Turkish ? QLocale::Turkish : QLocale::English);
    const QString format = isHourly                                                  ? u"HH:mm"_s
                           : m_rows.back().range.until - first.from > 181 * 86'400LL ? u"MMM yyyy"_s
                                                                                     : u"d MMM"_s;
    const auto stride = static_cast<qsizetype>(qreal(m_rows.size() * px(64)) / std::max(area.width(), 1.0)) + 1;
    for (qsizetype row = 0; row < m_rows.size(); row += stride) {
        const QDateTime time = QDateTime::fromSecsSinceEpoch(m_rows.at(row).range.from, m_zone);
        painter.drawText(QRectF(xOf(row) - px(40), area.bottom() + px(4), px(80), px(16)), Qt::AlignCenter,
                         locale.toString(time, format));
    }
}

void TrendChart::paintLine(QPainter& painter, Measure Comparison::* side, std::int64_t top) const
{
    const QRectF area = plotArea();
    QVector<QPolygonF> runs(1);
    for (qsizetype row = 0; row < m_rows.size(); ++row) {
        if (const std::optional<Amount>& value = (m_rows.at(row).*side).value)
            runs.last() << QPointF(xOf(row), area.bottom() - area.height() * qreal(value->minor) / qreal(top));
        else
            runs.emplaceBack();
    }
    for (const QPolygonF& run : std::as_const(runs))
        painter.drawPolyline(run);
    painter.setBrush(painter.pen().color());
    painter.setPen(Qt::NoPen);
    for (const QPolygonF& run : std::as_const(runs))
        for (const QPointF& point : run)
            painter.drawEllipse(point, 2, 2);
}

void TrendChart::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (m_chosen < 0 || event->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier))
        event->ignore();
    else if (key == Qt::Key_Left || key == Qt::Key_Right)
        choose(m_chosen + (key == Qt::Key_Left ? -1 : 1));
    else if (key == Qt::Key_Return || key == Qt::Key_Enter)
        Q_EMIT activated(m_rows.at(m_chosen));
    else
        QWidget::keyPressEvent(event);
}

void TrendChart::mouseMoveEvent(QMouseEvent* event)
{
    const QRectF area = plotArea();
    if (area.contains(event->position()))
        choose(static_cast<qsizetype>((event->position().x() - area.left()) * qreal(m_rows.size()) / area.width()));
}

void TrendChart::mouseReleaseEvent(QMouseEvent* event)
{
    mouseMoveEvent(event);
    if (event->button() == Qt::LeftButton && m_chosen >= 0 && plotArea().contains(event->position()))
        Q_EMIT activated(m_rows.at(m_chosen));
}

} // namespace tekil::ui::insights

#include "ui/charts/metric_chart.h"

#include "ui/widgets/text/metric_text.h"

#include <QApplication>
#include <QChart>
#include <QLineSeries>
#include <QMouseEvent>
#include <QValueAxis>

#include <algorithm>
#include <utility>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kShortestSelectionSeconds = 5;

// A series joins all its points, so each run between gaps needs its own.
QVector<QVector<QPointF>> segmentsOf(const Line& line, const Plot& plot)
{
    QVector<QVector<QPointF>> segments;
    std::int64_t expected = -1;
    for (const Point& point : line.points) {
        if (point.at != expected)
            segments.emplaceBack();
        segments.last().emplaceBack(qreal(std::max(point.at, plot.range.from)), qreal(point.value) / 1'000);
        expected = point.at + plot.step;
    }
    return segments;
}

} // namespace

MetricChart::MetricChart(const QString& metric, bool headline, QWidget* parent)
    : QGraphicsView(parent), m_headline(headline), m_chart(new QChart), m_timeAxis(new QValueAxis),
      m_valueAxis(new QValueAxis)
{
    m_chart->legend()->hide();
    m_chart->setBackgroundVisible(false);
    m_timeAxis->hide();
    m_valueAxis->hide();
    m_chart->addAxis(m_timeAxis, Qt::AlignBottom);
    m_chart->addAxis(m_valueAxis, Qt::AlignLeft);
    setScene(new QGraphicsScene(this));
    scene()->setItemIndexMethod(QGraphicsScene::NoIndex);
    scene()->addItem(m_chart);
    setInteractive(false);
    setAcceptDrops(false);
    viewport()->setAcceptDrops(false);
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setViewportUpdateMode(FullViewportUpdate);
    setRenderHint(QPainter::Antialiasing);
    viewport()->setMouseTracking(true);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::themeChanged, this, &MetricChart::updateSeries);
    m_plot.metric = metric;
    setAccessibleName(metricTitle(metric));
    viewport()->setAccessibleName(accessibleName());
}

void MetricChart::link(const QVector<MetricChart*>& charts)
{
    for (const MetricChart* source : charts)
        for (const MetricChart* target : charts)
            connect(source, &MetricChart::crosshairMoved, target, &MetricChart::setCrosshair);
}

QSize MetricChart::sizeHint() const
{
    return {px(140), px(m_headline ? 92 : 130)};
}

void MetricChart::setHistory(const MetricHistory& history)
{
    m_plot = plotOf(m_plot.metric, history);
    if (m_headline)
        m_plot.lines.resize(1);
    setAccessibleName(metricTitle(m_plot.metric));
    viewport()->setAccessibleName(accessibleName());
    updateSeries();
    const bool inRange = m_crosshair >= m_plot.range.from && m_crosshair < m_plot.range.until;
    setCrosshair(inRange ? m_crosshair : std::nullopt);
}

QLineSeries* MetricChart::seriesAt(qsizetype index)
{
    if (index == m_series.size()) {
        m_series << new QLineSeries;
        m_chart->addSeries(m_series.last());
        m_series.last()->attachAxis(m_timeAxis);
        m_series.last()->attachAxis(m_valueAxis);
        m_series.last()->setMarkerSize(1.25);
    }
    return m_series.at(index);
}

void MetricChart::updateSeries()
{
    // Qt Charts recomputes every series at each change of an axis or pen, so the old points go first.
    for (QLineSeries* series : std::as_const(m_series))
        series->replace(QVector<QPointF>());
    // The margin keeps a line at zero from being clipped.
    const QRectF area = labels().plotArea();
    const qreal top = qreal(m_plot.axisTop()) / 1'000 * kHeadroom, margin = 2;
    m_chart->setPlotArea(area.adjusted(0, 0, 0, margin));
    m_valueAxis->setRange(-top * margin / std::max(area.height(), 1.0), top);
    m_timeAxis->setRange(qreal(m_plot.range.from), qreal(std::max(m_plot.range.until, m_plot.range.from + 1)));
    m_mainSeries.clear();
    qsizetype used = 0;
    for (qsizetype i = m_plot.lines.size() - 1; i >= 0; --i) // the main line is drawn last
        for (const QVector<QPointF>& segment : segmentsOf(m_plot.lines.at(i), m_plot)) {
            QLineSeries* series = seriesAt(used++);
            series->setPen(linePen(i, tokensFor(this)));
            series->setPointsVisible(segment.size() == 1);
            series->replace(segment);
            if (i == 0)
                m_mainSeries << series;
        }
    viewport()->update();
}

QVector<QVector<QPointF>> MetricChart::drawnSegments() const
{
    QVector<QVector<QPointF>> segments;
    for (const QLineSeries* series : m_mainSeries)
        segments << series->points();
    return segments;
}

void MetricChart::setCrosshair(std::optional<std::int64_t> second)
{
    m_crosshair = second;
    QStringList spoken = labels().values();
    for (qsizetype i = 0; i < spoken.size(); ++i)
        spoken[i].prepend(m_plot.lines.at(i).label + u' ');
    setAccessibleDescription(spoken.join(u", "_s));
    viewport()->update();
}

bool MetricChart::finishSelection()
{
    const auto start = std::exchange(m_selectionStart, std::nullopt);
    viewport()->update();
    if (!start || !m_crosshair)
        return false;
    // Whole buckets, so that a selected peak is still in view at the finer resolution.
    const std::int64_t step = m_plot.step, from = std::min(*start, *m_crosshair) / step * step;
    const std::int64_t until = std::min((std::max(*start, *m_crosshair) / step + 1) * step, m_plot.range.until);
    Q_EMIT rangeSelected({std::min(from, until - kShortestSelectionSeconds), until});
    return true;
}

void MetricChart::drawBackground(QPainter* painter, const QRectF&)
{
    const Tokens& tokens = tokensFor(this);
    painter->fillRect(rect(), tokens.base);
    drawHairline(*painter, rect(), Qt::RightEdge, tokens.line);
    drawHairline(*painter, rect(), Qt::BottomEdge, tokens.line);
    if (!m_selectionStart || !m_crosshair)
        return;
    const ChartLabels layout = labels();
    QRectF selection = layout.plotArea();
    selection.setLeft(layout.xOf(*m_selectionStart));
    selection.setRight(layout.xOf(*m_crosshair));
    painter->fillRect(selection.normalized(), tokens.selection);
}

void MetricChart::drawForeground(QPainter* painter, const QRectF&)
{
    labels().paint(*painter, tokensFor(this));
    if (hasFocus())
        drawRing(*painter, rect(), px(2), px(4), tokensFor(this).focus);
}

void MetricChart::resizeEvent(QResizeEvent* event)
{
    QGraphicsView::resizeEvent(event);
    setSceneRect(rect());
    m_chart->resize(size());
    updateSeries();
}

void MetricChart::mousePressEvent(QMouseEvent* event)
{
    m_pressedAt = event->pos();
    m_selectionStart.reset();
}

void MetricChart::mouseMoveEvent(QMouseEvent* event)
{
    if (m_plot.range.seconds() == 0)
        return;
    const ChartLabels layout = labels();
    const bool dragging = event->buttons().testFlag(Qt::LeftButton)
                          && std::abs(event->pos().x() - m_pressedAt.x()) >= QApplication::startDragDistance();
    if (dragging && !m_selectionStart)
        m_selectionStart = layout.secondAt(m_pressedAt.x());
    const bool onPlot = m_selectionStart || event->pos().x() >= layout.plotArea().left();
    Q_EMIT crosshairMoved(onPlot ? std::optional(layout.secondAt(event->position().x())) : std::nullopt);
}

void MetricChart::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && !finishSelection() && m_headline)
        Q_EMIT activated();
}

void MetricChart::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && !m_headline)
        Q_EMIT activated();
}

void MetricChart::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        if (!finishSelection())
            Q_EMIT activated();
    } else if ((key == Qt::Key_Left || key == Qt::Key_Right) && m_plot.range.seconds() > 0) {
        const std::int64_t last = m_plot.range.until - 1, from = m_crosshair.value_or(last);
        m_selectionStart = event->modifiers().testFlag(Qt::ShiftModifier)
                               ? std::optional(m_selectionStart.value_or(from))
                               : std::nullopt;
        Q_EMIT crosshairMoved(
            std::clamp(from + (key == Qt::Key_Left ? -m_plot.step : m_plot.step), m_plot.range.from, last));
    } else {
        event->ignore();
    }
}

void MetricChart::focusInEvent(QFocusEvent* event)
{
    QGraphicsView::focusInEvent(event);
    viewport()->update();
    Q_EMIT focused();
}

void MetricChart::focusOutEvent(QFocusEvent* event)
{
    QGraphicsView::focusOutEvent(event);
    m_selectionStart.reset();
    Q_EMIT crosshairMoved(std::nullopt);
}

void MetricChart::leaveEvent(QEvent*)
{
    if (!m_selectionStart)
        Q_EMIT crosshairMoved(std::nullopt);
}

} // namespace tekil::ui::charts

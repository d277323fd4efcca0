#include "ui/toolkit/charts/metric_chart.h"

#include "ui/toolkit/charts/payments_filter.h"
#include "ui/toolkit/widgets/inputs/controls.h"

#include <QApplication>
#include <QAreaSeries>
#include <QChart>
#include <QLineSeries>
#include <QMenu>
#include <QMouseEvent>
#include <QValueAxis>

#include <algorithm>
#include <utility>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kShortestSelectionSeconds = 5;
constexpr int kCoarsePoints = 100; // with more, several lines cover each other, and one fills a small chart

// The series have the units of a metric, in which the values are thousandths.
qreal seriesValue(std::int64_t value, const Plot& plot)
{
    return plot.axisText ? qreal(value) : qreal(value) / 1'000;
}

QVector<QPointF> stepsOf(const QVector<Point>& points, const Plot& plot)
{
    QVector<QPointF> corners;
    const auto timeOf = [&plot](std::int64_t at) { return qreal(std::clamp(at, plot.range.from, plot.range.until)); };
    for (qsizetype i = 0; i < points.size(); ++i) {
        const qreal from = timeOf(points.at(i).at), value = seriesValue(points.at(i).value, plot);
        const qreal until = timeOf(i + 1 < points.size() ? points.at(i + 1).at : plot.range.until);
        if (until > qreal(plot.range.from))
            corners << QPointF(from, value) << QPointF(until, value);
    }
    return corners;
}

// Whether every bucket between two points was sampled.
bool areJoined(std::int64_t earlier, std::int64_t later, const Plot& plot)
{
    const auto between = std::ranges::lower_bound(plot.sampled, later)
                         - std::ranges::upper_bound(plot.sampled, earlier);
    return later - earlier == (between + 1) * plot.step;
}

// A series joins all its points, so each run between gaps needs its own.
QVector<QVector<QPointF>> segmentsOf(qsizetype line, const Plot& plot)
{
    const QVector<Point> points = plot.drawnPoints(line);
    QVector<QVector<QPointF>> segments;
    if (plot.isStepped)
        return points.isEmpty() ? segments : segments << stepsOf(points, plot);
    for (qsizetype i = 0; i < points.size(); ++i) {
        const Point& point = points.at(i);
        if (i == 0 || !areJoined(points.at(i - 1).at, point.at, plot))
            segments.emplaceBack();
        segments.last().emplaceBack(qreal(std::max(point.at, plot.range.from)), seriesValue(point.value, plot));
    }
    return segments;
}

// The lower edge of a segment's area: the visible line below it in a stack, or zero.
QVector<QPointF> floorOf(qsizetype line, qsizetype segment, const QVector<QPointF>& upper, const Plot& plot)
{
    for (qsizetype below = line - 1; plot.isStacked && below >= 0; --below)
        if (!plot.lines.at(below).isHidden)
            return segmentsOf(below, plot).value(segment);
    return {{upper.front().x(), 0}, {upper.back().x(), 0}};
}

// Fills would hide each other, so of lines that overlap only a main line has one.
bool isFilled(qsizetype line, const Plot& plot)
{
    return plot.isStacked || std::ranges::count(plot.lines, false, &Line::isHidden) == 1
           || (line == 0 && !plot.isBySubject());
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
        for (const MetricChart* target : charts) {
            connect(source, &MetricChart::crosshairMoved, target, &MetricChart::setCrosshair);
            connect(source, &MetricChart::subjectIsolated, target, &MetricChart::setSubject);
        }
}

QSize MetricChart::sizeHint() const
{
    return {px(140), px(m_headline ? 136 : 256)};
}

void MetricChart::setHistory(const MetricHistory& history)
{
    if (history.breakdown != m_history.breakdown) {
        m_subject.clear();
        m_lineCode.clear();
    }
    m_history = history;
    updatePlot();
}

void MetricChart::setPlot(const Plot& plot)
{
    m_plot = plot;
    updatePlot();
}

void MetricChart::setSubject(const QString& subject)
{
    m_subject = subject;
    updatePlot();
}

void MetricChart::isolate(qsizetype line)
{
    const Line chosen = m_plot.lines.value(line);
    if (m_plot.isBySubject()) {
        Q_EMIT subjectIsolated(chosen.subject);
    } else {
        m_lineCode = chosen.code;
        updatePlot();
    }
}

qsizetype MetricChart::isolatedLine() const
{
    const QString key = m_plot.isBySubject() ? m_subject : m_lineCode;
    const auto found = std::ranges::find(m_plot.lines, key, &Line::key);
    return key.isEmpty() || found == m_plot.lines.end() ? -1 : found - m_plot.lines.begin();
}

void MetricChart::updatePlot()
{
    const QString isolated = m_plot.isBySubject() ? m_subject : m_lineCode;
    if (m_plot.metric.isEmpty()) {
        const bool isolates = std::ranges::count(m_plot.lines, isolated, &Line::key) > 0 && !isolated.isEmpty();
        for (Line& line : m_plot.lines)
            line.isHidden = isolates && line.key() != isolated;
    } else {
        m_plot = m_headline ? tilePlotOf(m_plot.metric, m_history) : plotOf(m_plot.metric, m_history, isolated);
        if (m_plot.isBySubject() || m_headline)
            m_plot.coarsen(kCoarsePoints);
    }
    setAccessibleName(m_plot.shownTitle());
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

void MetricChart::fill(const QVector<QPointF>& upper, const QVector<QPointF>& lower, QColor color)
{
    if (m_usedAreas == m_areas.size()) {
        auto* area = new QAreaSeries;
        area->setUpperSeries(new QLineSeries(area));
        area->setLowerSeries(new QLineSeries(area));
        m_chart->addSeries(area);
        area->attachAxis(m_timeAxis);
        area->attachAxis(m_valueAxis);
        area->setPen(Qt::NoPen);
        m_areas << area;
    }
    QAreaSeries* area = m_areas.at(m_usedAreas++);
    color.setAlphaF(m_plot.isStacked ? 0.2F : 0.1F);
    area->setBrush(color);
    area->lowerSeries()->replace(lower);
    area->upperSeries()->replace(upper);
    area->show();
}

void MetricChart::updateAxes()
{
    // The margin keeps a line at either end of the axis from being clipped.
    const ChartLabels layout = labels();
    const QRectF area = layout.plotArea();
    const qreal top = seriesValue(layout.axisTop(), m_plot), bottom = seriesValue(layout.axisBottom(), m_plot);
    const qreal margin = 2, beyond = (top - bottom) * margin / std::max(area.height(), 1.0);
    m_chart->setPlotArea(area.adjusted(0, -margin, 0, margin));
    m_valueAxis->setRange(bottom - beyond, top + beyond);
    m_timeAxis->setRange(qreal(m_plot.range.from), qreal(std::max(m_plot.range.until, m_plot.range.from + 1)));
}

void MetricChart::updateSeries()
{
    // Qt Charts recomputes every series at each change of an axis or pen, so the old points go first.
    for (QLineSeries* series : std::as_const(m_series))
        series->replace(QVector<QPointF>());
    for (QAreaSeries* area : m_areas.first(std::exchange(m_usedAreas, 0))) {
        area->hide();
        area->upperSeries()->replace(QVector<QPointF>());
    }
    updateAxes();
    m_mainSeries.clear();
    qsizetype used = 0;
    for (qsizetype i = m_plot.lines.size() - 1; i >= 0; --i) { // the main line is drawn last
        if (m_plot.lines.at(i).isHidden)
            continue;
        const QPen pen = seriesPen(m_plot.lines.at(i).style, tokensFor(this));
        m_mainSeries.clear();
        for (const QVector<QPointF>& segment : segmentsOf(i, m_plot)) {
            if (segment.size() > 1 && isFilled(i, m_plot))
                fill(segment, floorOf(i, m_mainSeries.size(), segment, m_plot), pen.color());
            QLineSeries* series = seriesAt(used++);
            series->setPen(pen);
            series->setPointsVisible(segment.size() == 1);
            series->replace(segment);
            m_mainSeries << series;
        }
    }
    viewport()->update();
}

QVector<QColor> MetricChart::drawnFills() const
{
    QVector<QColor> colors;
    for (const QAreaSeries* area : m_areas.first(m_usedAreas))
        colors << area->color();
    return colors;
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
    const ChartLabels layout = labels();
    const QStringList values = layout.values();
    QStringList spoken = layout.marksAtCrosshair();
    viewport()->setToolTip(plainToolTip(spoken.join(u'\n')));
    if (m_plot.hasHeadline)
        spoken.prepend(layout.headline().value + u' ' + layout.headline().period);
    else if (second)
        spoken.prepend(layout.timeText(*second));
    for (qsizetype i = 0; (m_plot.lines.size() > 1 || !m_plot.hasHeadline) && i < m_plot.lines.size(); ++i)
        if (!m_plot.lines.at(i).isHidden)
            spoken << (m_plot.lines.at(i).label + u' ' + values.value(i)).trimmed();
    setAccessibleDescription(spoken.join(u", "_s));
    viewport()->update();
}

void MetricChart::moveCrosshair(int buckets, bool selects)
{
    const std::int64_t last = m_plot.range.until - 1, from = m_crosshair.value_or(last);
    m_selectionStart = selects ? std::optional(m_selectionStart.value_or(from)) : std::nullopt;
    Q_EMIT crosshairMoved(std::clamp(from + buckets * m_plot.step, m_plot.range.from, last));
}

// Whole buckets, so that a selected peak is still in view at the finer resolution.
TimeRange MetricChart::bucketsBetween(std::int64_t one, std::int64_t other) const
{
    const std::int64_t step = m_plot.step;
    return {std::min(one, other) / step * step, std::min((std::max(one, other) / step + 1) * step, m_plot.range.until)};
}

bool MetricChart::finishSelection()
{
    const auto start = std::exchange(m_selectionStart, std::nullopt);
    viewport()->update();
    if (!start || !m_crosshair)
        return false;
    const auto [from, until] = bucketsBetween(*start, *m_crosshair);
    Q_EMIT rangeSelected({std::min(from, until - kShortestSelectionSeconds), until});
    return true;
}

QString MetricChart::paymentsIn(TimeRange range) const
{
    return paymentsFilter(range, m_history.breakdown, m_plot.isBySubject() ? isolatedSubject() : QString());
}

void MetricChart::drawBackground(QPainter* painter, const QRectF&)
{
    const Tokens& tokens = tokensFor(this);
    painter->fillRect(rect(), tokens.base);
    if (m_plot.hasHeadline) { // a cell of a ruled grid
        drawHairline(*painter, rect(), Qt::RightEdge, tokens.line);
        drawHairline(*painter, rect(), Qt::BottomEdge, tokens.line);
    }
    const ChartLabels layout = labels();
    if (m_selectionStart && m_crosshair) {
        QRectF selection = layout.plotArea();
        selection.setLeft(layout.xOf(*m_selectionStart));
        selection.setRight(layout.xOf(*m_crosshair));
        painter->fillRect(selection.normalized(), tokens.selection);
    }
    layout.paintGrid(*painter, tokens);
}

void MetricChart::drawForeground(QPainter* painter, const QRectF&)
{
    labels().paint(*painter, tokensFor(this), m_hoveredEntry);
    if (hasFocus())
        drawRing(*painter, rect(), px(2), px(4), tokensFor(this).focus);
}

void MetricChart::changeEvent(QEvent* event)
{
    QGraphicsView::changeEvent(event);
    if (event->type() == QEvent::StyleChange) // also when the data stops being current
        updateSeries();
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
    m_hoveredEntry = m_selectionStart ? -1 : layout.legendEntryAt(event->pos());
    viewport()->setCursor(m_hoveredEntry >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor);
    const bool onPlot = m_selectionStart
                        || (event->pos().x() >= layout.plotArea().left()
                            && event->pos().y() >= layout.plotArea().top() - px(8));
    Q_EMIT crosshairMoved(onPlot ? std::optional(layout.secondAt(event->position().x())) : std::nullopt);
}

void MetricChart::mouseReleaseEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton || finishSelection())
        return;
    if (const qsizetype entry = labels().legendEntryAt(event->pos()); entry >= 0)
        isolate(entry == isolatedLine() ? -1 : entry);
    else if (m_headline)
        Q_EMIT activated();
}

void MetricChart::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && !m_headline && labels().legendEntryAt(event->pos()) < 0)
        Q_EMIT activated();
}

// The filters are fixed when the menu opens, because the range moves on and the crosshair goes with the focus.
void MetricChart::contextMenuEvent(QContextMenuEvent* event)
{
    if (m_plot.range.seconds() == 0 || m_plot.metric.isEmpty())
        return;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto offer = [&](const QString& text, TimeRange range) {
        menu->addAction(text, this, [this, filter = paymentsIn(range)] { Q_EMIT paymentsWanted(filter); });
    };
    if (m_crosshair)
        offer(tr("Show payments of %1").arg(labels().timeText(*m_crosshair)),
              bucketsBetween(*m_crosshair, *m_crosshair));
    offer(tr("Show payments of the whole range"), m_plot.range);
    if (isolatedLine() >= 0)
        menu->addAction(tr("Show all series"), this, [this] { isolate(-1); });
    if (!m_history.endsNow)
        menu->addAction(tr("Zoom out"), this, &MetricChart::zoomOutWanted);
    menu->popup(event->globalPos());
}

void MetricChart::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    const bool isPlain = !(event->modifiers() & (Qt::ControlModifier | Qt::AltModifier)) && m_plot.range.seconds() > 0;
    if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        if (!finishSelection())
            Q_EMIT activated();
    } else if (isPlain && (key == Qt::Key_Left || key == Qt::Key_Right)) {
        moveCrosshair(key == Qt::Key_Left ? -1 : 1, event->modifiers().testFlag(Qt::ShiftModifier));
    } else if (isPlain && (key == Qt::Key_Up || key == Qt::Key_Down) && m_plot.lines.size() > 1) {
        const qsizetype choices = m_plot.lines.size() + 1; // each line, and all of them
        isolate((isolatedLine() + 1 + (key == Qt::Key_Down ? 1 : choices - 1)) % choices - 1);
    } else if (isPlain && key == Qt::Key_P && !m_plot.metric.isEmpty()) {
        Q_EMIT paymentsWanted(paymentsIn(
            m_crosshair ? bucketsBetween(m_selectionStart.value_or(*m_crosshair), *m_crosshair) : m_plot.range));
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
    m_hoveredEntry = -1;
    if (!m_selectionStart)
        Q_EMIT crosshairMoved(std::nullopt);
}

} // namespace tekil::ui::charts

// One chart, with a crosshair, range selection and a legend that isolates a line, by mouse or keyboard.
#pragma once

#include "ui/toolkit/charts/chart_labels.h"

#include <QGraphicsView>

class QAreaSeries;
class QChart;
class QLineSeries;
class QValueAxis;

namespace tekil::ui::charts {

class MetricChart : public QGraphicsView {
    Q_OBJECT
public:
    // A headline chart shows only its main line, and one click activates it.
    MetricChart(const QString& metric, bool headline, QWidget* parent = nullptr);

    // For a plot that the caller supplies with setPlot(). It offers no payments.
    explicit MetricChart(QWidget* parent = nullptr) : MetricChart({}, false, parent) {}

    // Gives the charts one crosshair, and isolates a merchant or provider in all of them.
    static void link(const QVector<MetricChart*>& charts);

    void setHistory(const MetricHistory& history);
    void setPlot(const Plot& plot); // instead of a history
    const Plot& plot() const { return m_plot; }
    ChartLabels labels() const { return {m_plot, size(), m_crosshair, m_headline}; }
    QString isolatedSubject() const { return m_history.bySubject.contains(m_subject) ? m_subject : QString(); }
    // The first visible line as Qt Charts draws it: (second, value) points, one list for each run without a gap.
    QVector<QVector<QPointF>> drawnSegments() const;
    QVector<QColor> drawnFills() const; // of the areas below the lines

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

Q_SIGNALS:
    void crosshairMoved(std::optional<std::int64_t> second);
    void rangeSelected(tekil::ui::charts::TimeRange range);
    void subjectIsolated(const QString& subject); // empty: show all
    void paymentsWanted(const QString& filter);
    void zoomOutWanted();
    void focused();
    void activated(); // Enter or a double click

protected:
    void drawBackground(QPainter* painter, const QRectF& exposed) override;
    void drawForeground(QPainter* painter, const QRectF& exposed) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    void updatePlot();
    void updateSeries();
    void updateAxes();
    QLineSeries* seriesAt(qsizetype index);
    void fill(const QVector<QPointF>& upper, const QVector<QPointF>& lower, QColor color);
    void setCrosshair(std::optional<std::int64_t> second);
    void setSubject(const QString& subject);
    void isolate(qsizetype line); // shows all lines if there is no such line
    qsizetype isolatedLine() const; // -1 for none
    void moveCrosshair(int buckets, bool selects);
    TimeRange bucketsBetween(std::int64_t one, std::int64_t other) const;
    bool finishSelection();
    QString paymentsIn(TimeRange range) const;

    const bool m_headline;
    MetricHistory m_history;
    Plot m_plot;
    QString m_subject, m_lineCode; // isolated: on the whole page, and in this chart
    qsizetype m_hoveredEntry = -1;
    QChart* m_chart;
    QValueAxis *m_timeAxis, *m_valueAxis;
    QVector<QLineSeries*> m_series; // reused between refreshes
    QVector<QLineSeries*> m_mainSeries;
    QVector<QAreaSeries*> m_areas; // likewise
    qsizetype m_usedAreas = 0;
    std::optional<std::int64_t> m_crosshair, m_selectionStart;
    QPoint m_pressedAt;
};

} // namespace tekil::ui::charts

// One metric's chart, with a crosshair and range selection by mouse or keyboard.
#pragma once

#include "ui/charts/chart_labels.h"

#include <QGraphicsView>

class QChart;
class QLineSeries;
class QValueAxis;

namespace tekil::ui::charts {

class MetricChart : public QGraphicsView {
    Q_OBJECT
public:
    // A headline chart shows only its main line and the current value, and one click activates it.
    MetricChart(const QString& metric, bool headline, QWidget* parent = nullptr);

    // Gives the charts one crosshair.
    static void link(const QVector<MetricChart*>& charts);

    void setHistory(const MetricHistory& history);
    const Plot& plot() const { return m_plot; }
    ChartLabels labels() const { return {m_plot, size(), m_headline, m_crosshair}; }
    // The main line as Qt Charts draws it: (second, value) points, one list for each run without a gap.
    QVector<QVector<QPointF>> drawnSegments() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

Q_SIGNALS:
    void crosshairMoved(std::optional<std::int64_t> second);
    void rangeSelected(tekil::ui::charts::TimeRange range);
    void focused();
    void activated(); // Enter or a double click

protected:
    void drawBackground(QPainter* painter, const QRectF& exposed) override;
    void drawForeground(QPainter* painter, const QRectF& exposed) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    void updateSeries();
    QLineSeries* seriesAt(qsizetype index);
    void setCrosshair(std::optional<std::int64_t> second);
    bool finishSelection();

    const bool m_headline;
    Plot m_plot;
    QChart* m_chart;
    QValueAxis *m_timeAxis, *m_valueAxis;
    QVector<QLineSeries*> m_series; // reused between refreshes
    QVector<QLineSeries*> m_mainSeries;
    std::optional<std::int64_t> m_crosshair, m_selectionStart;
    QPoint m_pressedAt;
};

} // namespace tekil::ui::charts

// One figure over the slices of a period, and dashed over those of the period before. Left and Right choose a slice.
#pragma once

#include "ui/pages/books/insights/breakdown.h"
#include "ui/toolkit/charts/axis.h"

#include <QWidget>

namespace tekil::ui::insights {

class TrendChart : public QWidget {
    Q_OBJECT
public:
    TrendChart();

    void setRows(const QString& title, const QVector<Comparison>& rows, const QTimeZone& zone);
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void activated(const tekil::ui::insights::Comparison& row); // Enter or a click

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    QVector<charts::Tick> valueTicks() const; // at the values' own scale
    QRectF plotArea() const;
    qreal xOf(qsizetype row) const;
    void choose(qsizetype row);
    QString valuesText() const;
    void paintAxes(QPainter& painter, const QVector<charts::Tick>& ticks) const;
    void paintLine(QPainter& painter, Measure Comparison::* side, std::int64_t top) const;

    QVector<Comparison> m_rows;
    QVector<charts::Tick> m_ticks;
    QTimeZone m_zone;
    qsizetype m_chosen = -1;
};

} // namespace tekil::ui::insights

// The layout of a chart, and everything in it except the series: title, values, axes, threshold and crosshair.
#pragma once

#include "ui/charts/plot.h"
#include "ui/widgets/theme/theme.h"

#include <QCoreApplication>
#include <QPen>

namespace tekil::ui::charts {

inline constexpr qreal kHeadroom = 1.15; // of the value axis above Plot::axisTop()

QPen linePen(qsizetype index, const Tokens& tokens);

class ChartLabels {
    Q_DECLARE_TR_FUNCTIONS(ChartLabels)
public:
    // A headline chart shows the metric's current value; any other shows the last point of each line.
    ChartLabels(const Plot& plot, QSize size, bool headline, std::optional<std::int64_t> crosshair);

    QRect plotArea() const { return m_area; }
    qreal xOf(std::int64_t second) const;
    std::int64_t secondAt(qreal x) const; // within the range
    QStringList values() const; // one for each line
    void paint(QPainter& painter, const Tokens& tokens) const;

private:
    qreal yOf(std::int64_t value) const;
    std::int64_t shownSecond() const;
    QString timeText(std::int64_t second) const;
    void paintTitle(QPainter& painter, const Tokens& tokens) const;
    void paintValues(QPainter& painter, const Tokens& tokens) const;
    void paintValueAxis(QPainter& painter, const Tokens& tokens) const;
    void paintTimeAxis(QPainter& painter, const Tokens& tokens) const;
    void paintMarkers(QPainter& painter, const Tokens& tokens) const;

    const Plot& m_plot;
    const bool m_headline;
    const std::optional<std::int64_t> m_crosshair;
    const std::int64_t m_top;
    int m_legendColumns = 1;
    QRect m_title, m_legend, m_area;
};

} // namespace tekil::ui::charts

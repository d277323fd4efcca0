// The layout of a chart, and everything in it except the series: title, headline, legend, axes, grid, marks and
// crosshair.
#pragma once

#include "ui/toolkit/charts/axis.h"
#include "ui/toolkit/charts/plot.h"

#include <QCoreApplication>

namespace tekil::ui::charts {

class ChartLabels {
    Q_DECLARE_TR_FUNCTIONS(ChartLabels)
public:
    struct Headline {
        QString value, period; // "16/s", "peak, last minute"
        friend bool operator==(const Headline&, const Headline&) = default;
    };

    // A tile has only the top and bottom of its value axis, and no vertical grid lines.
    ChartLabels(const Plot& plot, QSize size, std::optional<std::int64_t> crosshair, bool isTile = false);

    QRect plotArea() const { return m_area; }
    std::int64_t axisTop() const { return m_valueTicks.last().at; }
    std::int64_t axisBottom() const { return m_valueTicks.first().at; }
    qreal xOf(std::int64_t second) const;
    std::int64_t secondAt(qreal x) const; // within the range
    QRect legendEntry(qsizetype line) const; // empty without a legend
    qsizetype legendEntryAt(QPoint position) const; // -1 for none

    // The value at the crosshair; otherwise the current one, or the highest of a range in the past.
    Headline headline() const;
    QStringList values() const; // at the crosshair, one for each line
    QString timeText(std::int64_t second) const; // of the bucket that holds it
    QStringList marksAtCrosshair() const; // their texts

    void paintGrid(QPainter& painter, const Tokens& tokens) const; // below the series
    void paint(QPainter& painter, const Tokens& tokens, qsizetype hoveredEntry) const;

private:
    bool hasLegend() const { return m_plot.lines.size() > 1 || m_plot.isBySubject(); }
    int placeLegend(int top); // returns its height
    bool hasSamples() const;
    qreal yOf(std::int64_t value) const;
    QString textOf(std::optional<std::int64_t> value) const;
    std::int64_t markedSecond() const;
    QVector<Tick> shownTimeTicks() const;
    void paintTitle(QPainter& painter, const Tokens& tokens) const;
    void paintHeadline(QPainter& painter, const Tokens& tokens) const;
    void paintLegend(QPainter& painter, const Tokens& tokens, qsizetype hoveredEntry) const;
    void paintValueAxis(QPainter& painter, const Tokens& tokens) const;
    void paintTimeAxis(QPainter& painter, const Tokens& tokens) const;
    void paintOutages(QPainter& painter, const Tokens& tokens) const;
    void paintMarks(QPainter& painter, const Tokens& tokens) const;
    void paintMarkers(QPainter& painter, const Tokens& tokens) const;

    const Plot& m_plot;
    const std::optional<std::int64_t> m_crosshair;
    const bool m_isTile;
    QVector<Tick> m_valueTicks;
    int m_legendColumns = 1;
    QRect m_title, m_headline, m_firstEntry, m_area;
};

} // namespace tekil::ui::charts

// The charts, with the definition of the selected one and the way to its rows.
#pragma once

#include "ui/pages/metrics/drill_down.h"
#include "ui/pages/metrics/panel_footer.h"
#include "ui/toolkit/charts/metric_chart.h"

class QScrollArea;

namespace tekil::ui::metrics {

class ChartsPanel : public QWidget {
    Q_OBJECT
public:
    explicit ChartsPanel(QWidget* parent = nullptr);

    void setHistory(const charts::MetricHistory& history);
    void select(const QString& metric); // ignores an unrecognized name
    void expand(const QString& metric); // to the whole page; an empty name shows all charts again
    QString expanded() const { return m_expanded; }
    charts::MetricChart* chart(const QString& metric) const;
    charts::MetricChart* selectedChart() const { return chart(m_selected); }
    QWidget* grid() const { return m_grid; }
    Button* rowsButton() const { return m_footer.action; } // hidden if the rows are the payments of the range
    Button* paymentsButton() const { return m_payments; }

Q_SIGNALS:
    void rangeSelected(tekil::ui::charts::TimeRange range);
    void zoomOutWanted();
    void rowsWanted(const tekil::ui::metrics::DrillDown& target);

private:
    void addChart(const QString& metric);
    std::optional<DrillDown> drillDown() const;
    void showPayments(const QString& filter);
    void updateFooter();

    QWidget* m_grid;
    QScrollArea* m_area;
    PanelFooter m_footer;
    Button* m_payments = new Button({});
    QVector<charts::MetricChart*> m_charts;
    charts::MetricHistory m_history;
    QString m_selected, m_expanded;
};

} // namespace tekil::ui::metrics

#include "ui/metrics/charts_panel.h"

#include "ui/widgets/text/metric_text.h"

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;
using charts::MetricChart;

ChartsPanel::ChartsPanel(QWidget* parent) : QWidget(parent), m_grid(new QWidget), m_footer(this, m_grid)
{
    constexpr int kColumns = 4;
    auto* grid = new QGridLayout(m_grid);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(0);
    int cell = 0;
    for (const QString& metric : charts::allMetrics()) {
        auto* chart = new MetricChart(metric, false);
        m_charts << chart;
        const int span = cell < kColumns ? 2 : 1; // throughput and latency share the first row
        grid->addWidget(chart, cell / kColumns, cell % kColumns, 1, span);
        grid->setColumnStretch(cell % kColumns, 1);
        cell += span;
        connect(chart, &MetricChart::rangeSelected, this, &ChartsPanel::rangeSelected);
        connect(chart, &MetricChart::focused, this, [this, metric] { select(metric); });
        connect(chart, &MetricChart::activated, m_footer.action, &Button::click);
    }
    MetricChart::link(m_charts);
    connect(m_footer.action, &Button::clicked, this, [this] { Q_EMIT rowsWanted(drillDownOf(m_selected, m_history)); });
    select(charts::allMetrics().front());
}

MetricChart* ChartsPanel::chart(const QString& metric) const
{
    return m_charts.value(charts::allMetrics().indexOf(metric));
}

void ChartsPanel::setHistory(const charts::MetricHistory& history)
{
    m_history = history;
    for (MetricChart* chart : std::as_const(m_charts))
        chart->setHistory(history);
    updateFooter();
}

void ChartsPanel::select(const QString& metric)
{
    if (!chart(metric))
        return;
    m_selected = metric;
    updateFooter();
}

void ChartsPanel::updateFooter()
{
    m_footer.text->setText(metricTitle(m_selected) + u": "_s + metricDefinition(m_selected));
    m_footer.action->setText(drillDownOf(m_selected, m_history).label);
    m_footer.action->setEnabled(m_history.range.seconds() > 0);
}

} // namespace tekil::ui::metrics

#include "ui/metrics/charts_panel.h"

#include "ui/charts/payments_filter.h"
#include "ui/widgets/text/metric_text.h"

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;
using charts::MetricChart;

ChartsPanel::ChartsPanel(QWidget* parent) : QWidget(parent), m_grid(new QWidget), m_footer(this, m_grid)
{
    for (const QString& metric : charts::allMetrics())
        addChart(metric);
    MetricChart::link(m_charts);
    // Rows of four, below a first row of wider charts that takes the remainder.
    constexpr qsizetype kColumns = 4;
    auto* rows = new QVBoxLayout(m_grid);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    QHBoxLayout* row = nullptr;
    for (qsizetype i = 0; i < m_charts.size(); ++i) {
        if (i == 0 || (m_charts.size() - i) % kColumns == 0) {
            row = new QHBoxLayout;
            rows->addLayout(row, 1);
        }
        row->addWidget(m_charts.at(i), 1);
    }
    m_footer.row->addWidget(m_payments);
    connect(m_footer.action, &Button::clicked, this, [this] {
        if (const std::optional<DrillDown> target = drillDown())
            Q_EMIT rowsWanted(*target);
    });
    connect(m_payments, &Button::clicked, this, [this] {
        showPayments(charts::paymentsFilter(m_history.range, m_history.breakdown, selectedChart()->isolatedSubject()));
    });
    select(charts::allMetrics().front());
}

void ChartsPanel::addChart(const QString& metric)
{
    auto* chart = new MetricChart(metric, false);
    m_charts << chart;
    connect(chart, &MetricChart::rangeSelected, this, &ChartsPanel::rangeSelected);
    connect(chart, &MetricChart::zoomOutWanted, this, &ChartsPanel::zoomOutWanted);
    connect(chart, &MetricChart::paymentsWanted, this, &ChartsPanel::showPayments);
    connect(chart, &MetricChart::focused, this, [this, metric] { select(metric); });
    connect(chart, &MetricChart::activated, this, [this] { (drillDown() ? m_footer.action : m_payments)->click(); });
}

std::optional<DrillDown> ChartsPanel::drillDown() const
{
    return drillDownOf(m_selected, m_history, selectedChart()->isolatedSubject());
}

void ChartsPanel::showPayments(const QString& filter)
{
    Q_EMIT rowsWanted({m_payments->text(), u"payments"_s, filter});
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
    const std::optional<DrillDown> target = drillDown();
    m_footer.action->setText(target ? target->label : QString());
    m_footer.action->setVisible(target.has_value());
    m_payments->setText(tr("Show payments"));
    for (Button* button : {m_footer.action, m_payments})
        button->setEnabled(m_history.range.seconds() > 0);
}

} // namespace tekil::ui::metrics

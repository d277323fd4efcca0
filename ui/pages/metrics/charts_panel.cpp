#include "ui/pages/metrics/charts_panel.h"

#include "ui/toolkit/charts/payments_filter.h"
#include "ui/toolkit/lists/record_pane.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <QScrollArea>
#include <QTimer>

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;
using charts::MetricChart;

ChartsPanel::ChartsPanel(QWidget* parent)
    : QWidget(parent), m_grid(new QWidget), m_area(RecordPane::scrolled(m_grid)), m_footer(this, m_area)
{
    QStringList metrics = charts::mainMetrics() + charts::allMetrics();
    metrics.removeDuplicates();
    constexpr int kColumns = 3;
    auto* rows = new QVBoxLayout(m_grid);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    QHBoxLayout* row = nullptr;
    for (const QString& metric : std::as_const(metrics)) {
        if (m_charts.size() % kColumns == 0)
            rows->addLayout(row = new QHBoxLayout);
        addChart(metric);
        row->addWidget(m_charts.last(), 1);
    }
    MetricChart::link(m_charts);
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
    auto* button = new IconButton(Icon::Open, {});
    auto* corner = new QVBoxLayout(chart);
    corner->setContentsMargins(0, px(26), px(8), 0);
    corner->addWidget(button, 0, Qt::AlignTop | Qt::AlignRight);
    connect(button, &IconButton::clicked, this, [this, metric] { expand(m_expanded.isEmpty() ? metric : QString()); });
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
    const auto found = std::ranges::find(m_charts, metric, [](const MetricChart* one) { return one->plot().metric; });
    return found == m_charts.end() ? nullptr : *found;
}

void ChartsPanel::expand(const QString& metric)
{
    m_expanded = chart(metric) ? metric : QString();
    select(m_expanded.isEmpty() ? m_selected : m_expanded);
    selectedChart()->show();
    if (isVisible())
        selectedChart()->setFocus();
    for (MetricChart* one : std::as_const(m_charts))
        one->setVisible(m_expanded.isEmpty() || one == selectedChart());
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
    QTimer::singleShot(0, this, [this] { // once it has its place; not under a pointer that may be about to drag
        if (!selectedChart()->underMouse())
            m_area->ensureWidgetVisible(selectedChart(), 0, 0);
    });
    updateFooter();
}

void ChartsPanel::updateFooter()
{
    m_footer.text->setText(metricTitle(m_selected) + u": "_s + metricDefinition(m_selected));
    const std::optional<DrillDown> target = drillDown();
    m_footer.action->setText(target ? target->label : QString());
    m_footer.action->setVisible(target.has_value());
    m_payments->setText(tr("Show payments"));
    for (IconButton* button : m_grid->findChildren<IconButton*>())
        m_expanded.isEmpty() ? button->setIcon(Icon::Open, tr("Expand the chart"))
                             : button->setIcon(Icon::Close, tr("Show all charts (Esc)"));
    for (Button* button : {m_footer.action, m_payments})
        button->setEnabled(m_history.range.seconds() > 0);
}

} // namespace tekil::ui::metrics

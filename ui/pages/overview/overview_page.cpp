#include "ui/pages/overview/overview_page.h"

#include "ui/toolkit/charts/payments_filter.h"
#include "ui/toolkit/lists/record_pane.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QScrollArea>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kSideEveryUs = 10'000'000;

} // namespace

OverviewPage::OverviewPage(Session* session, QWidget* parent)
    : PolledPage(session, parent), m_flowTitle(new Label({}, Face::Body, QFont::Bold)),
      m_flowScope(new Label({}, Face::Second, QFont::Normal, Ink::Third))
{
    head()->addWidget(m_range);
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_headline);
    column->addLayout(buildCharts(), 2);
    auto* lower = new QHBoxLayout;
    lower->addWidget(buildFlow(), 4);
    lower->addWidget(buildSide(), 1);
    column->addLayout(lower, 5);
    QScrollArea* area = RecordPane::scrolled(content);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAsNeeded);
    body()->addWidget(m_jobs);
    body()->addWidget(area, 1);
    connect(m_range, &charts::RangeBox::chosen, this, &OverviewPage::refreshNow);
    connect(m_headline, &Headline::flowWanted, this, &OverviewPage::openFlow);
    connect(m_headline, &Headline::ledgerWanted, this, [this] { Q_EMIT listWanted(u"accounts"_s, {}); });
    connect(m_jobs, &DemoJobs::pageWanted, this, [this](const QString& page) { Q_EMIT listWanted(page, {}); });
    connect(m_flow, &FlowDiagram::activated, this, &OverviewPage::openNode);
}

QLayout* OverviewPage::buildCharts()
{
    auto* row = new QHBoxLayout;
    for (const QString& metric : charts::mainMetrics()) {
        auto* chart = new charts::MetricChart(metric, true);
        m_charts << chart;
        row->addWidget(chart, 1);
        const auto expand = [this, metric](charts::TimeRange zoom) {
            Q_EMIT listWanted(
                u"metrics"_s,
                u"%1 all %2 %3 %4 expanded"_s.arg(metric).arg(m_range->seconds()).arg(zoom.from).arg(zoom.until));
        };
        connect(chart, &charts::MetricChart::activated, this,
                [this, expand] { expand(m_range->endsNow() ? charts::TimeRange() : m_range->range()); });
        connect(chart, &charts::MetricChart::rangeSelected, this, expand);
        connect(chart, &charts::MetricChart::paymentsWanted, this,
                [this](const QString& filter) { Q_EMIT listWanted(u"payments"_s, filter); });
    }
    charts::MetricChart::link(m_charts);
    return row;
}

QWidget* OverviewPage::buildFlow()
{
    auto* title = new QHBoxLayout;
    title->setSpacing(px(6));
    title->setContentsMargins(px(3), 0, 0, 0);
    title->addWidget(m_flowTitle);
    m_flowScope->setElided(true);
    title->addWidget(m_flowScope, 1);
    auto* panel = new QWidget;
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(px(13), px(9), px(13), px(8));
    column->setSpacing(px(6));
    column->addLayout(title);
    column->addWidget(m_flow, 1);
    return panel;
}

QWidget* OverviewPage::buildSide()
{
    auto* panel = new QWidget;
    panel->setMinimumWidth(px(180));
    panel->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_providers);
    column->addWidget(m_events, 1);
    m_events->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_events->setMinimumHeight(px(120));
    for (const SideList* list : {m_providers, m_events})
        connect(list, &SideList::opened, this, [this](const Target& target) {
            if (target.record.isEmpty())
                Q_EMIT listWanted(target.page, target.filter);
            else
                Q_EMIT recordWanted(target.page, target.record);
        });
    return panel;
}

void OverviewPage::openFlow(const QString& flow)
{
    const charts::TimeRange counted{m_reading->countedFrom, m_reading->countedUntil};
    Q_EMIT listWanted(u"requests"_s, u"flow:%1 %2"_s.arg(flow, charts::periodTerm(u"created"_s, counted)));
}

void OverviewPage::openNode(FlowNode node)
{
    switch (node) {
    case FlowNode::Requests: return openFlow(u"requests"_s);
    case FlowNode::Replayed: return openFlow(u"replay"_s);
    case FlowNode::InProgress: return openFlow(u"in_progress"_s);
    case FlowNode::InvoicePaid: return openFlow(u"invoice_paid"_s);
    case FlowNode::Mismatch: return openFlow(u"mismatch"_s);
    case FlowNode::Completed: return openFlow(u"completed"_s);
    case FlowNode::Failed: return openFlow(u"failed"_s);
    case FlowNode::Processing: Q_EMIT listWanted(u"requests"_s, u"flow:processing"_s); return;
    case FlowNode::Held: Q_EMIT listWanted(u"requests"_s, u"flow:held"_s); return;
    case FlowNode::Unknown: Q_EMIT listWanted(u"unknown"_s, {}); return;
    }
}

void OverviewPage::refreshNow()
{
    m_reader.reset();
    m_sideAtUs = 0;
    PolledPage::refreshNow();
}

// It starts with a whole minute, as the rollup does.
charts::TimeRange OverviewPage::period() const
{
    const charts::TimeRange range = m_range->range();
    return {range.from / 60 * 60, m_range->endsNow() ? session()->serverNowUs() / 1'000'000 + 1 : range.until};
}

// The counts may take 1% of a database core. One slow read, such as the first, does not delay the next.
std::int64_t OverviewPage::pauseUs() const
{
    constexpr std::int64_t kTickUs = 1'000'000, kLongestUs = 15'000'000;
    const std::int64_t pause = m_reading ? 100 * std::min(m_reading->costUs, m_previousCostUs) : 0;
    return pause < kTickUs ? 0 : std::min(pause, kLongestUs);
}

PolledPage::Read OverviewPage::nextRead()
{
    const std::int64_t now = session()->serverNowUs();
    const charts::TimeRange asked = period();
    const QVector<Query> counts = readingQueries(asked.from, asked.until);
    const QVector<Query> side = now - m_sideAtUs >= kSideEveryUs ? sideQueries(asked) : QVector<Query>();
    return {counts + side + m_reader.queries(m_range->range(), charts::Breakdown::None),
            [this, asked, now, own = counts.size(), sides = side.size(),
             endsNow = m_range->endsNow()](const QVector<Rows>& rows) {
                m_previousCostUs = m_reading ? m_reading->costUs : 0;
                m_reading = readingOf(rows.first(own), readAtUs());
                m_period = asked;
                if (sides > 0) {
                    m_side = sideFactsOf(rows.mid(own, sides));
                    m_sideAtUs = now;
                }
                m_history = m_reader.take(rows.mid(own + sides));
                m_history.endsNow = endsNow;
            }};
}

void OverviewPage::present()
{
    m_jobs->present();
    m_flowTitle->setText(tr("Idempotency state machine"));
    m_flowScope->setText(tr("bands count this period; Processing, holds and Unknown show what is there now"));
    if (!m_reading)
        return;
    m_headline->setReading(*m_reading);
    showCharts();
    m_flow->setFace(flowFaceOf(*m_reading));
    m_providers->setRows(tr("Providers"), tr("success · p95"), providerRows(*m_reading, m_side), tr("None yet"));
    m_events->setRows(tr("What happened"), {}, eventRows(m_history, m_side, m_reading->serverNowUs),
                      tr("Nothing in this period"));
}

// The Unknown tile shows the count of the diagram and the badge. Its last sample is older, and has no withdrawals.
void OverviewPage::showCharts()
{
    charts::MetricState& unknown = m_history.states[u"unknown_count"_s];
    unknown.value = m_reading->openNow(u"unknown"_s) * 1'000;
    const QStringList sums = openSums(*m_reading, u"unknown"_s);
    unknown.note = sums.size() > 1 ? tr("%1 +%2 more", "currencies").arg(sums.front()).arg(sums.size() - 1)
                                   : sums.value(0);
    for (charts::MetricChart* chart : std::as_const(m_charts))
        chart->setHistory(m_history);
}

QString OverviewPage::subtitle() const
{
    if (!m_reading)
        return tr("loading");
    const charts::TimeRange counted{m_reading->countedFrom, m_reading->countedUntil};
    return counted == m_period ? QString() : tr("counted so far: %1").arg(charts::rangeText(counted));
}

QStringList OverviewPage::statusParts() const
{
    if (!m_reading)
        return {};
    return {tr("Period: %1").arg(charts::rangeText({m_reading->countedFrom, m_reading->countedUntil}))};
}

} // namespace tekil::ui::overview

#include "ui/overview/overview_page.h"

#include "sql_console.h"
#include "ui/charts/payments_filter.h"
#include "ui/db/list_query.h"
#include "ui/lists/record_pane.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QScrollArea>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kChargedEveryUs = 10'000'000;

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Overview)
};

StatusRow rowOf(const ProviderHealth& provider)
{
    if (provider.health == u"responding")
        return {provider.name, Text::tr("responding · %1").arg(formatter().duration(provider.usualMs * 1'000))};
    if (provider.health == u"idle")
        return {provider.name, Text::tr("no calls yet")};
    if (provider.health == u"disabled")
        return {provider.name, Text::tr("disabled", "a provider")};
    return {provider.name,
            provider.health == u"unauthorized"   ? Text::tr("rejects authentication")
            : provider.health == u"rate_limited" ? Text::tr("limiting requests")
                                                 : Text::tr("not responding"),
            Shape::Warning};
}

StatusRow rowOf(const EngineRow& engine, std::int64_t nowUs)
{
    const bool isLive = engine.state == EngineState::Running || engine.state == EngineState::Draining;
    return {u"%1 · %2 · %3"_s.arg(engine.program, engine.host).arg(engine.pid),
            engineWord(engine.state) + (isLive ? QString() : u' ' + engineAge(engine, nowUs)),
            engine.state == EngineState::Silent ? std::optional(Shape::Warning) : std::nullopt};
}

} // namespace

OverviewPage::OverviewPage(Session* session, QWidget* parent)
    : PolledPage(session, parent), m_flowTitle(new Label({}, Face::Body, QFont::Bold)),
      m_flowScope(new Label({}, Face::Second, QFont::Normal, Ink::Second))
{
    head()->addWidget(m_range);
    head()->addWidget(m_payments);
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(buildCharts(), 1);
    column->addLayout(buildMiddle(), 3);
    column->addWidget(m_books);
    QScrollArea* area = RecordPane::scrolled(content);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAsNeeded);
    body()->addWidget(m_jobs);
    body()->addWidget(area, 1);
    connect(m_range, &charts::RangeBox::chosen, this, &OverviewPage::refreshNow);
    connect(m_payments, &Button::clicked, this, [this, session] {
        Q_EMIT listWanted(u"payments"_s,
                          charts::paymentsFilter(charts::latest(m_range->seconds(), session->serverNowUs())));
    });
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
        connect(chart, &charts::MetricChart::activated, this, [expand] { expand({}); });
        connect(chart, &charts::MetricChart::rangeSelected, this, expand);
        connect(chart, &charts::MetricChart::paymentsWanted, this,
                [this](const QString& filter) { Q_EMIT listWanted(u"payments"_s, filter); });
    }
    charts::MetricChart::link(m_charts);
    return row;
}

QLayout* OverviewPage::buildMiddle()
{
    auto* flowHead = new QHBoxLayout;
    flowHead->setSpacing(px(12));
    flowHead->setContentsMargins(px(4), 0, 0, 0);
    flowHead->addWidget(m_flowTitle);
    m_flowScope->setElided(true);
    flowHead->addWidget(m_flowScope, 1);
    auto* flow = new QVBoxLayout;
    flow->setContentsMargins(px(12), px(8), px(12), 0);
    flow->addLayout(flowHead);
    flow->addWidget(m_flow, 1);
    auto* lists = new QVBoxLayout;
    for (const auto& [list, page] :
         {std::pair(m_today, u"insights"_s), {m_providers, u"engines"_s}, {m_engines, u"engines"_s}}) {
        lists->addWidget(list);
        connect(list, &StatusList::clicked, this, [this, id = page] { Q_EMIT listWanted(id, {}); });
    }
    auto* middle = new QHBoxLayout;
    middle->addLayout(flow, 3);
    middle->addLayout(lists, 1);
    return middle;
}

void OverviewPage::openNode(const QString& node)
{
    const std::int64_t now = session()->serverNowUs() / 1'000'000;
    const std::optional<Shape> status = statusFromName(node);
    Q_EMIT listWanted(u"payments"_s,
                      status ? payments::statusFilter(*status)
                             : charts::periodTerm(node == u"New" ? u"created"_s : u"retried"_s, {now - 60, now}));
}

void OverviewPage::refreshNow()
{
    m_history.reset();
    m_chargedAtUs = 0;
    PolledPage::refreshNow();
}

PolledPage::Read OverviewPage::nextRead()
{
    const std::int64_t now = session()->serverNowUs();
    QVector<Query> queries = readingQueries();
    const qsizetype own = queries.size();
    const bool readsCharged = now - m_chargedAtUs >= kChargedEveryUs;
    if (readsCharged)
        queries << kept({statement(sql::console::overview::today)});
    queries << m_history.queries(m_range->range(), charts::Breakdown::None);
    return {queries, [this, own, readsCharged, now](const QVector<Rows>& rows) {
                m_reading = readingOf(rows.first(own));
                if (readsCharged) {
                    m_charged = rows.at(own);
                    m_chargedAtUs = now;
                }
                charts::MetricHistory history = m_history.take(rows.mid(own + (readsCharged ? 1 : 0)));
                // The last sample is up to two seconds older than the diagram's count.
                history.states[u"unknown_count"_s].value = m_reading->payments(PaymentState::Unknown) * 1'000;
                for (charts::MetricChart* chart : std::as_const(m_charts))
                    chart->setHistory(history);
            }};
}

void OverviewPage::present()
{
    m_jobs->present();
    m_payments->setText(tr("Show payments"));
    m_payments->setAccessibleName(tr("Show payments of the whole range"));
    m_flowTitle->setText(tr("Live payments"));
    m_flowScope->setText(tr("last minute; thicker lines carry more payments"));
    if (!m_reading)
        return;
    m_books->setReading(*m_reading, m_reading->serverNowUs);
    m_flow->setFace(flowFaceOf(*m_reading, m_reading->serverNowUs));
    showLists();
}

void OverviewPage::showLists()
{
    QVector<StatusRow> charged, providers, engines;
    for (const Row& row : std::as_const(m_charged))
        charged << StatusRow{
            row.int64(2) == 1 ? tr("1 payment") : tr("%1 payments").arg(formatter().count(row.int64(2))),
            row.isNull(3) ? row.text(0) : formatter().money(row.int64(3), static_cast<int>(row.int64(1)), row.text(0))};
    for (const ProviderHealth& provider : std::as_const(m_reading->providers))
        providers << rowOf(provider);
    for (const EngineRow& engine : std::as_const(m_reading->engines))
        if (engine.state != EngineState::Stopped || engines.isEmpty()) // the stopped ones come last
            engines << rowOf(engine, m_reading->serverNowUs);
    std::ranges::stable_partition(engines, [](const StatusRow& row) { return row.shape.has_value(); });
    m_today->setRows(tr("Charged today"), charged, tr("Nothing yet"));
    m_providers->setRows(tr("Providers"), providers, tr("Nothing yet"));
    m_engines->setRows(tr("Engines"), engines, tr("None in the last 24 hours"));
}

QStringList OverviewPage::statusParts() const
{
    if (!m_reading)
        return {};
    std::int64_t all = 0;
    for (const StateCount& one : m_reading->counts)
        all += one.payments;
    for (const std::int64_t payments : m_reading->stages)
        all += payments;
    return {tr("%1 payments").arg(formatter().count(all)),
            tr("%n engines running", nullptr, static_cast<int>(m_reading->running))};
}

} // namespace tekil::ui::overview

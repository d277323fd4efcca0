// Old answers are dropped, old readings are hatched, and nothing here waits.
#include "ui/overview/overview_page.h"

#include "core/base/clock.h"
#include "ui/charts/payments_filter.h"
#include "ui/overview/engine_list.h"
#include "ui/records/overview/books_line.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/widgets/inputs/controls.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/theme/hatch.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>
#include <QShortcut>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

using namespace std::chrono_literals;

constexpr auto kPoll = 1000ms;
constexpr auto kLeast = 900ms; // the doorbell rings more often than this page changes
constexpr std::int64_t kStaleUs = 10'000'000;

// A hairline between zones.
class Rule : public QWidget {
public:
    explicit Rule(Qt::Orientation orientation) { orientation == Qt::Horizontal ? setFixedHeight(1) : setFixedWidth(1); }

protected:
    void paintEvent(QPaintEvent*) override { QPainter(this).fillRect(rect(), tokensFor(this).line); }
};

} // namespace

OverviewPage::OverviewPage(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_scope(new Label({}, Face::Body, QFont::Normal, Ink::Second)),
      m_flowTitle(new Label({}, Face::Body, QFont::Bold)),
      m_flowScope(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_failure(new MessageBand(MessageBand::Kind::Failed)), m_books(new BooksLine), m_flow(new FlowDiagram),
      m_engines(new EngineList), m_range(new charts::RangeBox)
{
    build();
    m_hatch = new Hatch(this);
    addKeys();
    connect(m_session, &Session::changed, this, &OverviewPage::wake);
    connect(m_session, &Session::stateChanged, this, &OverviewPage::show);
    connect(&m_poll, &QTimer::timeout, this, &OverviewPage::wake);
    m_poll.start(kPoll);
    retranslate();
}

void OverviewPage::build()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(px(16), px(10), px(16), px(10));
    head->setSpacing(px(12));
    head->addWidget(m_title);
    m_scope->setElided(true);
    head->addWidget(m_scope, 1);
    head->addWidget(m_range);
    m_payments = new Button({});
    head->addWidget(m_payments);
    connect(m_payments, &Button::clicked, this, [this] {
        Q_EMIT listWanted(u"payments"_s,
                          charts::paymentsFilter(charts::latest(m_range->seconds(), m_session->serverNowUs())));
    });
    connect(m_range, &QComboBox::currentIndexChanged, this, &OverviewPage::refreshNow);
    column->addLayout(head);
    column->addWidget(m_failure);
    m_failure->hide();
    column->addWidget(new Rule(Qt::Horizontal));
    auto* tiles = new QHBoxLayout;
    tiles->setSpacing(0);
    for (int i = 0; i < kTiles; ++i) {
        auto* tile = new MetricTile;
        tile->setDivider(i + 1 < kTiles);
        tiles->addWidget(tile, 1);
        m_tiles[static_cast<std::size_t>(i)] = tile;
        connect(tile, &QAbstractButton::clicked, this,
                [this, i] { Q_EMIT listWanted(u"payments"_s, filterOf(static_cast<Tile>(i))); });
    }
    column->addLayout(tiles);
    column->addWidget(new Rule(Qt::Horizontal));
    column->addWidget(m_books);
    auto* lower = new QHBoxLayout;
    lower->setSpacing(0);
    auto* flow = new QVBoxLayout;
    flow->setContentsMargins(px(16), px(10), px(8), px(8));
    flow->setSpacing(0);
    auto* flowHead = new QHBoxLayout;
    flowHead->setSpacing(px(12));
    flowHead->addWidget(m_flowTitle);
    m_flowScope->setElided(true);
    flowHead->addWidget(m_flowScope, 1);
    flow->addLayout(flowHead);
    flow->addWidget(m_flow, 1);
    auto* left = new QVBoxLayout;
    left->addLayout(flow, 4);
    left->addWidget(new Rule(Qt::Horizontal));
    m_engines->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_engines->setMinimumHeight(m_engines->minimumSizeHint().height());
    left->addWidget(m_engines, 1);
    lower->addLayout(left, 4);
    lower->addWidget(new Rule(Qt::Vertical));
    lower->addLayout(buildCharts(), 3);
    column->addLayout(lower, 1);
    connect(m_flow, &FlowDiagram::statusActivated, this,
            [this](Shape status) { Q_EMIT listWanted(u"payments"_s, payments::statusFilter(status)); });
}

QLayout* OverviewPage::buildCharts()
{
    auto* grid = new QGridLayout;
    grid->setSpacing(0);
    const auto add = [grid](QWidget* cell) {
        const int row = grid->count() / 2, column = grid->count() % 2;
        grid->addWidget(cell, row, column);
        grid->setRowStretch(row, 1);
        grid->setColumnStretch(column, 1);
    };
    for (const QString& metric : {u"peak_tps"_s, u"refusals_by_cause"_s, u"duplicate_ratio"_s, u"unknown_count"_s,
                                  u"reconcile_age"_s, u"outbox_backlog"_s}) {
        auto* chart = new charts::MetricChart(metric, true);
        m_charts << chart;
        add(chart);
        connect(chart, &charts::MetricChart::activated, this, [this, metric] {
            Q_EMIT listWanted(u"metrics"_s, u"%1 all %2"_s.arg(metric).arg(m_range->seconds()));
        });
        connect(chart, &charts::MetricChart::paymentsWanted, this,
                [this](const QString& filter) { Q_EMIT listWanted(u"payments"_s, filter); });
        connect(chart, &charts::MetricChart::rangeSelected, this, [this, metric](charts::TimeRange range) {
            Q_EMIT listWanted(
                u"metrics"_s,
                u"%1 all %2 %3 %4"_s.arg(metric).arg(m_range->seconds()).arg(range.from).arg(range.until));
        });
    }
    charts::MetricChart::link(m_charts);
    return grid;
}

void OverviewPage::addKeys()
{
    for (int i = 0; i < kTiles; ++i) {
        auto* key = new QShortcut(QKeySequence(QString::number(i + 1)), this);
        key->setContext(Qt::WidgetWithChildrenShortcut);
        connect(key, &QShortcut::activated, m_tiles[static_cast<std::size_t>(i)], &QAbstractButton::click);
    }
}

QString OverviewPage::id() const
{
    return u"overview"_s;
}

QString OverviewPage::word() const
{
    return tr("Overview");
}

void OverviewPage::focusContent()
{
    m_tiles.front()->setFocus(Qt::ShortcutFocusReason);
}

void OverviewPage::refreshNow()
{
    m_history.reset();
    ask();
}

void OverviewPage::wake()
{
    if (isVisible() && !m_session->isPaused() && !m_session->isMinimized() && bootTime() - m_askedAt >= kLeast)
        ask();
}

void OverviewPage::ask()
{
    if (!m_session->state().reads() || m_asked != 0)
        return;
    m_askedAt = bootTime();
    const charts::TimeRange range = charts::latest(m_range->seconds(), m_session->serverNowUs());
    const QVector<Query> queries = readingQueries() + m_history.queries(range, charts::Breakdown::None);
    m_asked = m_session->ask(Lane::Read, queries, this, [this](const Answer& answer) {
        if (answer.id == m_asked)
            take(answer);
    });
}

void OverviewPage::take(const Answer& answer)
{
    m_asked = 0;
    m_failed = answer.failed();
    if (answer.failed()) {
        // A lost connection is told by the window's own band.
        const bool lost = answer.error->code == ErrorCode::DatabaseUnavailable;
        m_failure->setVisible(!lost);
        const QString again = m_reading ? tr("Showing older data. Retrying every second. %1")
                                        : tr("Retrying every second. %1");
        m_failure->setText(tr("Could not load the overview."),
                           again.arg(QString::fromStdString(answer.error->sqlState)));
    } else {
        m_failure->hide();
        const qsizetype own = readingQueries().size();
        m_reading = readingOf(answer.rows.first(own));
        const auto history = m_history.take(answer.rows.mid(own));
        for (charts::MetricChart* chart : std::as_const(m_charts))
            chart->setHistory(history);
        m_readAtUs = answer.askedAtUs;
    }
    show();
}

// Ages go on with the server's clock while data is current, and stand still while it is not.
std::int64_t OverviewPage::shownAtUs() const
{
    return isCurrent(this) ? m_session->serverNowUs() : m_reading->serverNowUs;
}

void OverviewPage::show()
{
    const bool stale = m_reading && wallClockUs() - m_readAtUs > kStaleUs && !m_session->isPaused();
    setCurrent(this, m_reading.has_value() ? m_session->state().reads() && !stale : true);
    m_hatch->setVisible(!isCurrent(this));
    const bool old = m_reading && (!isCurrent(this) || m_session->isPaused());
    m_scope->setText(old         ? tr("as of %1").arg(formatter().shortTime(m_reading->serverNowUs))
                     : m_reading ? tr("all engines, now and in the last minute")
                                 : tr("loading"));
    if (!m_reading)
        return;
    const std::int64_t now = shownAtUs();
    for (int i = 0; i < kTiles; ++i)
        m_tiles[static_cast<std::size_t>(i)]->setFace(tileFaceOf(static_cast<Tile>(i), *m_reading, now));
    m_books->setReading(*m_reading, now);
    m_flow->setFace(flowFaceOf(*m_reading, now));
    m_engines->setEngines(m_reading->engines, now);
    Q_EMIT statusChanged();
}

void OverviewPage::tick()
{
    show();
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

void OverviewPage::retranslate()
{
    m_title->setText(tr("Overview"));
    m_payments->setText(tr("Show payments"));
    m_payments->setAccessibleName(tr("Show payments of the whole range"));
    m_flowTitle->setText(tr("Live payments"));
    m_flowScope->setText(tr("last minute; thicker lines carry more payments"));
    show();
}

void OverviewPage::changeEvent(QEvent* event)
{
    DeskPage::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        retranslate();
}

void OverviewPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    wake();
}

void OverviewPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui::overview

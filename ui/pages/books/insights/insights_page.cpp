#include "ui/pages/books/insights/insights_page.h"

#include "ui/pages/books/insights/insight_export.h"
#include "ui/pages/books/insights/trend_chart.h"
#include "ui/records/days/business_day.h"
#include "ui/records/days/period_picker.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/lists/choice_box.h"
#include "ui/toolkit/widgets/diagrams/metric_tile.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QPainter>

namespace tekil::ui::insights {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kBehindUs = 120'000'000; // the job is normally half a minute behind

// A row of tiles between two hairlines.
class TileRow : public QWidget {
protected:
    void paintEvent(QPaintEvent* /*event*/) override
    {
        QPainter painter(this);
        for (const Qt::Edge edge : {Qt::TopEdge, Qt::BottomEdge})
            drawHairline(painter, rect(), edge, tokensFor(this).line);
    }
};

} // namespace

InsightsPage::InsightsPage(Session* session)
    : PolledPage(session), m_period(new PeriodPicker(businessToday(*session))), m_provider(new ChoiceBox),
      m_merchant(new ChoiceBox), m_currency(new ChoiceBox), m_export(new Button(tr("Export"))),
      m_periodError(new MessageBand(MessageBand::Kind::Failed)),
      m_progress(new MessageBand(MessageBand::Kind::Pending)), m_figure(new QComboBox),
      m_definition(new Label({}, Face::Small, QFont::Normal, Ink::Second)), m_chart(new TrendChart),
      m_breakdown(new QComboBox), m_table(new RecordTable({})), m_model(new SnapshotModel(comparisonColumns, m_table)),
      m_actions(new ActionBar)
{
    buildControls();
    buildTiles();
    buildBreakdown();
    m_figure->setAccessibleName(tr("Figure"));
    showControls();
}

void InsightsPage::buildControls()
{
    m_export->setLineIcon(Icon::Export);
    head()->addWidget(m_export);
    connect(m_export, &Button::clicked, this, [this] {
        if (m_reading)
            exportCsv(this, *session(), insightExport(*m_reading));
    });
    auto* line = new QHBoxLayout;
    body()->addLayout(line);
    line->setContentsMargins(px(16), px(2), px(16), px(10));
    line->setSpacing(px(8));
    line->addWidget(m_period);
    for (ChoiceBox* box : {m_provider, m_merchant, m_currency}) {
        box->setMaximumWidth(px(200));
        line->addWidget(box, 10);
        connect(box, &QComboBox::activated, this, &InsightsPage::refreshNow);
    }
    line->addStretch(1);
    for (MessageBand* band : {m_periodError, m_progress}) {
        body()->addWidget(band);
        band->hide();
    }
    connect(m_period, &PeriodPicker::chosen, this, &InsightsPage::refreshNow);
    connect(m_period, &PeriodPicker::errorChanged, this, [this](const QString& sentence) {
        m_periodError->setText(sentence, tr("The figures below are still those of the last valid period."));
        m_periodError->setVisible(!sentence.isEmpty());
    });
}

void InsightsPage::buildTiles()
{
    auto* row = new TileRow;
    body()->addWidget(row);
    auto* line = new QHBoxLayout(row);
    line->setContentsMargins(0, 1, 0, 1);
    line->setSpacing(0);
    for (int i = 0; i < kTiles; ++i) {
        const auto shown = static_cast<Figure>(i);
        m_tiles << new MetricTile;
        m_tiles.last()->setDivider(i + 1 < kTiles);
        line->addWidget(m_tiles.last(), shown == Figure::Volume ? 3 : 2);
        connect(m_tiles.last(), &MetricTile::clicked, this, [this, shown] {
            if (m_reading)
                openPayments(m_reading->selection.period.current, filterOf(shown));
        });
    }
}

void InsightsPage::buildBreakdown()
{
    auto* halves = new QHBoxLayout;
    body()->addLayout(halves, 1);
    auto* trend = new QVBoxLayout;
    halves->addLayout(trend, 2);
    auto* heading = new QVBoxLayout;
    trend->addLayout(heading);
    heading->setContentsMargins(px(16), px(8), px(16), px(4));
    heading->setSpacing(px(4));
    heading->addWidget(m_figure, 0, Qt::AlignLeft);
    heading->addWidget(m_definition);
    trend->addWidget(m_chart, 1);
    m_definition->setWordWrap(true);
    m_figure->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    for (int i = 0; i < kFigures; ++i)
        m_figure->addItem(QString());

    auto* breakdown = new QVBoxLayout;
    halves->addLayout(breakdown, 4);
    auto* choice = new QHBoxLayout;
    choice->setContentsMargins(px(16), px(6), px(16), px(6));
    choice->addWidget(m_breakdown);
    choice->addStretch(1);
    breakdown->addLayout(choice);
    breakdown->addWidget(m_table, 1);
    breakdown->addWidget(m_actions);
    m_breakdown->addItems({tr("By provider"), tr("By merchant"), tr("By period"), tr("Decline reasons")});
    m_breakdown->setAccessibleName(tr("Breakdown"));
    m_table->setModel(m_model);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_actions->add(u"current"_s, tr("Show payments"));
    m_actions->add(u"previous"_s, tr("Show those of the period before"));

    connect(m_figure, &QComboBox::activated, this, &InsightsPage::present);
    connect(m_breakdown, &QComboBox::currentIndexChanged, this, &InsightsPage::refreshNow);
    connect(m_chart, &TrendChart::activated, this,
            [this](const Comparison& row) { openPayments(row.range, row.terms); });
    connect(m_table, &RecordTable::activated, this, [this] { openRow(false); });
    connect(m_table, &RecordTable::currentChanged, this, &InsightsPage::updateActions);
    connect(m_actions, &ActionBar::triggered, this,
            [this](const QString& action) { openRow(action == u"previous"_s); });
}

PagePlace InsightsPage::place() const
{
    const QStringList choices{m_period->choice(),
                              m_provider->value(),
                              m_merchant->value(),
                              m_currency->value(),
                              QString::number(m_figure->currentIndex()),
                              QString::number(m_breakdown->currentIndex())};
    return {choices.join(u'\n'), {}};
}

void InsightsPage::goTo(const PagePlace& place)
{
    if (place.filter.isEmpty() || place == this->place())
        return;
    const QStringList choices = place.filter.split(u'\n');
    m_provider->setValue(choices.value(1));
    m_merchant->setValue(choices.value(2));
    m_currency->setValue(choices.value(3));
    m_figure->setCurrentIndex(choices.value(4).toInt());
    m_breakdown->setCurrentIndex(choices.value(5).toInt());
    m_period->restore(choices.front());
}

Figure InsightsPage::figure() const
{
    return static_cast<Figure>(m_figure->currentIndex());
}

PolledPage::Read InsightsPage::nextRead()
{
    const std::int64_t now = session()->serverNowUs();
    m_period->setToday(businessToday(*session()));
    const Selection selection{periodOf(m_period->first(), m_period->last(), now, businessZone(*session())),
                              static_cast<Tab>(m_breakdown->currentIndex()), m_merchant->value(), m_provider->value(),
                              m_currency->value()};
    return {Reading::queriesFor(selection), [this, selection](const QVector<Rows>& rows) {
                const Rows& names = m_reading.emplace(Reading::from(selection, rows)).names;
                m_provider->addNames(names, u"provider"_s);
                m_merchant->addNames(names, u"merchant"_s);
                m_currency->addNames(names, u"currency"_s);
            }};
}

std::int64_t InsightsPage::pauseUs() const
{
    return m_progress->isHidden() ? 30'000'000 : 5'000'000;
}

void InsightsPage::present()
{
    showControls();
    if (!m_reading)
        return;
    const Reading& reading = *m_reading;
    showProgress(reading);
    for (int i = 0; i < kTiles; ++i)
        showTile(reading, static_cast<Figure>(i));
    m_chart->setRows(titleOf(figure()), trendRows(reading, figure()), reading.selection.period.zone);
    m_rows = tabRows(reading, figure());
    QVector<SnapshotRecord> records;
    for (const Comparison& row : std::as_const(m_rows))
        records << comparisonRecord(row);
    m_model->setRecords(records);
    if (m_table->currentId().isEmpty() && !records.isEmpty())
        m_table->select(records.front().id);
    updateActions();
}

void InsightsPage::showControls()
{
    m_export->setEnabled(m_reading.has_value());
    for (const auto& [box, name, all] : {std::tuple(m_provider, tr("Provider"), tr("All providers")),
                                         {m_merchant, tr("Merchant"), tr("All merchants")},
                                         {m_currency, tr("Currency"), tr("All currencies")}}) {
        box->setAccessibleName(name);
        box->setItemText(0, all);
    }
    for (int i = 0; i < kFigures; ++i)
        m_figure->setItemText(i, titleOf(static_cast<Figure>(i)));
    for (int i = 0; !m_reading && i < kTiles; ++i) {
        TileFace face;
        face.name = titleOf(static_cast<Figure>(i));
        m_tiles.at(i)->setFace(face);
    }
    m_definition->setText(definitionOf(figure()));
    const bool showsDeclines = m_breakdown->currentIndex() == static_cast<int>(Tab::Declines);
    m_table->mainView()->setAccessibleName(showsDeclines ? m_breakdown->currentText() : titleOf(figure()));
    m_table->setEmptyText({EmptyText::Kind::NothingMatches,
                           showsDeclines ? tr("No Failed payments in this period.") : tr("No payments in this period."),
                           {},
                           {}});
    if (!m_reading)
        m_chart->setRows(titleOf(figure()), {}, {});
}

void InsightsPage::showProgress(const Reading& reading)
{
    const Formatter& format = formatter();
    const auto moment = [&format](std::int64_t us) { return QString(format.date(us) + u' ' + format.shortTime(us)); };
    const QString needs = tr("Counting needs a running engine with the metrics role, and waits for long transactions.");
    const bool isBehind = readAtUs() - reading.countedUntilUs.value_or(0) > kBehindUs;
    if (!reading.countedUntilUs)
        m_progress->setText(tr("Payments have not been counted yet."), needs);
    else if (reading.countedFromUs)
        m_progress->setText(tr("Earlier payments are being counted: %1 done.")
                                .arg(figureText(Amount{reading.backfillPercent, 0, u"%"_s})),
                            tr("Figures are complete from %1.").arg(moment(*reading.countedFromUs))
                                + (isBehind ? QString(u' ' + needs) : QString()));
    else
        m_progress->setText(tr("Payments after %1 have not been counted yet.").arg(moment(*reading.countedUntilUs)),
                            needs);
    m_progress->setVisible(isBehind || reading.countedFromUs);
}

void InsightsPage::showTile(const Reading& reading, Figure shown)
{
    const QVector<Comparison> rows = totalRows(reading, shown);
    const Comparison& total = rows.front();
    const Formatter& format = formatter();
    TileFace face;
    face.name = titleOf(shown);
    if (shown == Figure::Volume) {
        face.value = format.count(totalRows(reading, Figure::Success).front().now.payments);
        face.unit = tr("Completed");
        for (const Comparison& row : rows) {
            const std::optional<Amount> change = changeOf(row.now, row.before);
            face.sums << figureText(row.now.value) + (change ? u" · "_s + changeText(*change) : QString());
        }
    } else {
        const std::optional<Amount> change = changeOf(total.now, total.before);
        face.value = figureText(total.now.value);
        face.words = change ? tr("%1 from %2").arg(changeText(*change), figureText(total.before.value))
                            : tr("No comparison");
        face.moreWords = total.now.base
                             ? tr("%1 of %2").arg(format.count(total.now.payments), format.count(*total.now.base))
                             : tr("%1 over 1 s").arg(figureText(totalRows(reading, Figure::Slow).front().now.value));
    }
    if (const auto unknown = totalRows(reading, Figure::Unknown).front().now.payments;
        unknown > 0 && shown == Figure::Success)
        face.period = tr("%1 Unknown").arg(format.count(unknown));
    tile(shown)->setFace(face);
    tile(shown)->setToolTip(
        (QStringList{definitionOf(shown)} + face.sums + QStringList{face.words}).join(u'\n').trimmed());
}

void InsightsPage::updateActions()
{
    const int row = m_model->rowOf(m_table->currentId());
    m_actions->setAllowed(u"current"_s, row >= 0);
    m_actions->setAllowed(u"previous"_s, row >= 0 && m_reading && m_reading->isCounted(m_rows.at(row).previousRange));
}

void InsightsPage::openRow(bool isPrevious)
{
    if (const int row = m_model->rowOf(m_table->currentId()); row >= 0)
        openPayments(isPrevious ? m_rows.at(row).previousRange : m_rows.at(row).range, m_rows.at(row).terms);
}

void InsightsPage::openPayments(TimeRange range, const QString& terms)
{
    if (m_reading)
        Q_EMIT listWanted(u"payments"_s, m_reading->paymentsFilter(range, terms));
}

QString InsightsPage::subtitle() const
{
    if (!m_reading)
        return {};
    const Period& period = m_reading->selection.period;
    return tr("by day of creation in %1, compared with %2")
        .arg(QString::fromUtf8(period.zone.id()), rangeText(period.previous, period.zone));
}

QStringList InsightsPage::statusParts() const
{
    if (!m_reading || !m_reading->countedUntilUs)
        return {};
    return {tr("Counted up to %1").arg(formatter().shortTime(*m_reading->countedUntilUs))};
}

void InsightsPage::focusContent()
{
    m_tiles.front()->setFocus(Qt::ShortcutFocusReason);
}

void InsightsPage::focusFilter()
{
    m_period->findChild<QComboBox*>()->setFocus(Qt::ShortcutFocusReason);
}

bool InsightsPage::clearFilter()
{
    if (m_provider->value().isEmpty() && m_merchant->value().isEmpty() && m_currency->value().isEmpty())
        return false;
    for (ChoiceBox* box : {m_provider, m_merchant, m_currency})
        box->setValue({});
    refreshNow();
    return true;
}

} // namespace tekil::ui::insights

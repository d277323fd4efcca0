#include "ui/pages/inbox/inbox_page.h"

#include "ui/pages/inbox/problems/problem_cards.h"
#include "ui/pages/inbox/problems/problem_filter.h"
#include "ui/shell/pulse.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/tables/amount_sums.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QMenu>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;

namespace {

bool works(const Session& session)
{
    return whyNot(session.facts().role, u"operations"_s).isEmpty();
}

} // namespace

InboxPage::InboxPage(Session* session)
    : WorkPage(session, {},
               {.id = u"inbox"_s,
                .source = new ProblemSource(session),
                .detail = new InboxDetail(session),
                .order = Qt::AscendingOrder,
                .actions = recovery::workActions(),
                .selectsMany = true,
                .reading = works(*session) ? ListSpec::Reading::FromSignIn : ListSpec::Reading::FromFirstShow,
                .adjustExport = [this](TableExport& table) { source()->adjustExport(table, model()->query()); }}),
      m_tabs(new CountTabs), m_menu(new Button({}))
{
    adoptSavedViews(session->facts().login);
    showAsProblemCards(*table());
    buildHeader();
    for (const auto& [id, label] : spec().actions) {
        m_rowActions[id] = new QAction(label, this);
        m_rowActions[id]->setData(id);
        connect(m_rowActions[id], &QAction::triggered, this, [this, id = id] { trigger(id); });
    }
    detail()->setRowActions({m_rowActions[u"take"_s], m_rowActions[u"handOver"_s]}, m_rowActions[u"note"_s]);
    connect(detail(), &InboxDetail::inquiryWanted, this, [this] { trigger(u"ask"_s); });
    connect(this, &DeskPage::inspectorWanted, this, &InboxPage::updateSoon);
    connectChanges();
    start();
}

void InboxPage::buildHeader()
{
    m_tabs->standAsTitle();
    for (const QString& name : {tr("For me"), tr("Waiting for others"), tr("All")})
        m_tabs->add(name, 0);
    m_tabs->setAccessibleName(tr("Whose work"));
    if (!works(*session()))
        m_tabs->setCurrentIndex(static_cast<int>(Scope::All));
    connect(m_tabs, &QTabBar::currentChanged, this, [this] {
        table()->clearSelection();
        Q_EMIT inspectorWanted(false);
        requery();
        model()->startOver(PageQuery(model()->query()));
    });
    auto* menu = new QMenu(m_menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillMenu(menu); });
    m_menu->setMenu(menu);
    m_menu->setLineIcon(Icon::Filter);
    m_menu->setAccessibleName(tr("Views, handover and export"));
    m_menu->setToolTip(m_menu->accessibleName());
    for (QWidget* unused : QWidgetList{header().exportButton, header().columns})
        unused->hide();
    filterField()->setMinimumWidth(px(72));
    filterField()->setMaximumWidth(px(320));
    filterField()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    header().row->insertWidget(header().row->indexOf(header().title) + 1, m_tabs);
    header().row->setStretchFactor(header().subtitle, 0);
    header().row->addWidget(filterField(), 100);
    header().row->addWidget(m_menu);
    filterBar()->row()->addStretch(1);
    column()->insertWidget(column()->indexOf(table()) + 1, table()->newRowsButton());
    connect(filterBar(), &FilterBar::parsed, this, &InboxPage::showFilterBar);
    connect(filterBar()->panelButton(), &Button::toggled, this, &InboxPage::showFilterBar);
    showFilterBar();
}

// The bar below the title has the views and the filter's controls and errors. Most of the time none is needed.
void InboxPage::showFilterBar()
{
    filterBar()->setVisible(m_showsViews || filterBar()->panelButton()->isChecked()
                            || !filterField()->error().isEmpty());
}

void InboxPage::fillMenu(QMenu* menu)
{
    menu->clear();
    QAction* views = menu->addAction(tr("Views and filters"), this, [this](bool isShown) {
        m_showsViews = isShown;
        filterBar()->panelButton()->setChecked(false);
        showFilterBar();
    });
    views->setCheckable(true);
    views->setChecked(m_showsViews);
    menu->addAction(tr("Resolved cases"), this, [this] { showFiltered(kResolved); });
    menu->addAction(tr("Shift handover"), this, [this] { Q_EMIT listWanted(u"handover"_s, {}); });
    menu->addAction(tr("Export…"), this, &ListPage::exportList);
}

// A hidden inbox is read when work, alarms or the Unknown count change, and not after every payment. Its badge costs
// as much as its rows, so it reads those, and opens with them at once.
void InboxPage::connectChanges()
{
    const auto onWork = [this] {
        table()->isAiming() || (!isVisible() && !works(*session())) ? readCounts() : refreshRows();
    };
    QTimer::singleShot(0, this, [this, onWork] {
        if (const Pulse* pulse = window()->findChild<Pulse*>())
            connect(pulse, &Pulse::changed, this, [this, pulse, onWork] {
                if (pulse->facts() && std::exchange(m_unknown, pulse->facts()->unknown) != pulse->facts()->unknown
                    && !isVisible())
                    onWork();
            });
    });
    connect(session(), &Session::alarmsChanged, this, onWork);
    connect(session(), &Session::workChanged, this, onWork);
    connect(&session()->acts(), &Acts::ended, this, [this] {
        if (isVisible())
            refreshRows();
    });
    connect(source(), &ListSource::received, this, &InboxPage::received);
}

Scope InboxPage::scope() const
{
    return static_cast<Scope>(m_tabs->currentIndex());
}

void InboxPage::showScope(Scope scope)
{
    m_tabs->setCurrentIndex(static_cast<int>(scope));
}

void InboxPage::showFiltered(const QString& filter)
{
    table()->setSort({}, Qt::AscendingOrder);
    ListPage::showFiltered(filter);
    if (!filter.isEmpty())
        showScope(Scope::All);
    requery();
}

void InboxPage::requery()
{
    const bool listsResolved = splitTerms(filter()).contains(kResolved);
    if (table()->sortColumn().isEmpty())
        table()->setSort({}, listsResolved ? Qt::DescendingOrder : Qt::AscendingOrder);
    m_tabs->setEnabled(!listsResolved);
    source()->setScope(scope());
    ListPage::requery();
    if (std::exchange(m_listsResolved, listsResolved) != listsResolved) // their cursors differ
        model()->startOver(PageQuery(model()->query()));
}

void InboxPage::refreshRows()
{
    if (session()->state().reads())
        model()->refresh();
}

// A page of problems has the counts too, but only an unfiltered one has the badge.
void InboxPage::received(const Answer& answer)
{
    const Rows& rows = answer.rows.front();
    const bool hasCounts = !rows.isEmpty() && rows.front().has("problem");
    if (hasCounts)
        takeCounts(rows, model()->query().filter);
    if (!hasCounts || !filter().isEmpty())
        readCounts();
    updateSoon();
}

// One reading at a time: cancelling the previous one would leave a large outage without any.
void InboxPage::readCounts()
{
    if (!session()->state().reads() || (!isVisible() && !works(*session())))
        return;
    m_isCountDue = std::exchange(m_isCounting, true);
    if (m_isCountDue)
        return;
    QVector<Query> queries{*source()->countsQuery({})};
    const QString shown = filter();
    if (const auto matching = source()->countsQuery(shown); matching && !shown.isEmpty() && isVisible())
        queries << *matching;
    session()->ask(Lane::Read, queries, this, [this, shown](const Answer& got) {
        m_isCounting = false;
        if (!got.failed()) { // else the list reports it
            takeCounts(got.rows.front(), {});
            if (got.rows.size() > 1)
                takeCounts(got.rows.back(), shown);
        }
        if (m_isCountDue)
            readCounts();
    });
}

void InboxPage::takeCounts(const Rows& rows, const QString& filter)
{
    const ProblemCounts counts = ProblemSource::countsOf(rows);
    if (filter.isEmpty() && std::exchange(m_badge, counts.mine) != counts.mine)
        Q_EMIT badgeChanged();
    if (filter == this->filter() && std::exchange(m_counts, counts) != counts) {
        for (int tab = 0; const int count : {counts.mine, counts.others, counts.mine + counts.others})
            m_tabs->setCount(tab++, count);
        table()->setEmptyText(emptyText());
    }
    if (source()->takeLabels(rows) && !source()->parsed(this->filter()).words.isEmpty() && isVisible())
        refreshRows();
}

InboxProblem InboxPage::problemAt(int row) const
{
    return model()->raw(row, kProblemCell).value<InboxProblem>();
}

int InboxPage::rowWith(const QString& itemId) const
{
    for (int row = 0; row < model()->rowCount(); ++row)
        if (const InboxProblem problem = problemAt(row); problem.id == itemId || problem.itemIds.contains(itemId))
            return row;
    return -1;
}

void InboxPage::showRecord(const QString& id)
{
    if (const int row = model()->rowOf(id); row >= 0) {
        m_shown = problemAt(row);
        detail()->showProblem(m_shown);
    }
}

// The panel follows its row to the approver and back, but stays with an item that was opened by a link.
void InboxPage::followSelection()
{
    const int row = model()->rowOf(table()->currentId());
    if (row < 0)
        return;
    const InboxProblem now = problemAt(row);
    const bool showsRow = detail()->recordId() == m_shown.panelId() || detail()->recordId() == m_shown.id;
    if (now.id == m_shown.id && showsRow
        && (now.panelId() != m_shown.panelId() || (now.count > 1 && now != m_shown) || now.count != m_shown.count))
        showRecord(now.id);
}

void InboxPage::open(const QString& id)
{
    const QString itemId = QString(id).replace(u"proposal/"_s, u"suggestion/"_s);
    const int row = rowWith(itemId);
    const bool isWholeRow = row >= 0 && model()->recordId(row) == itemId && problemAt(row).count > 1;
    if (row >= 0 && (isWholeRow || problemAt(row).count == 1))
        table()->select(model()->recordId(row));
    else
        table()->clearSelection();
    isWholeRow ? showRecord(itemId) : detail()->open(itemId);
    if (!detail()->recordId().isEmpty())
        Q_EMIT inspectorWanted(true);
}

PagePlace InboxPage::place() const
{
    return {QString::number(m_tabs->currentIndex()) + u' ' + filter(), detail()->recordId()};
}

void InboxPage::goTo(const PagePlace& place)
{
    if (const QString wanted = place.filter.section(u' ', 1); wanted != filter())
        showFiltered(wanted);
    m_tabs->setCurrentIndex(place.filter.section(u' ', 0, 0).toInt());
    if (!place.record.isEmpty())
        open(place.record);
}

void InboxPage::tick()
{
    ListPage::tick();
    table()->mainView()->viewport()->update(); // the deadlines count down
}

QStringList InboxPage::selectedItems(bool onlySubjects) const
{
    QStringList ids;
    for (const int row : table()->selectedRows()) {
        const InboxProblem problem = problemAt(row);
        ids << (onlySubjects && problem.count == 1 ? QStringList{problem.panelId()} : problem.workIds());
    }
    return ids;
}

int InboxPage::subjectCount() const
{
    const auto items = static_cast<int>(selectedItems(false).size());
    return items > recovery::kMostIds ? items : WorkPage::subjectCount();
}

void InboxPage::forSubjects(std::function<void(const QStringList&)> then)
{
    then(selectedItems(m_takesNote));
}

// A note goes only to the item whose panel shows the problem.
void InboxPage::trigger(const QString& id)
{
    m_takesNote = id == u"note";
    WorkPage::trigger(id);
}

QString InboxPage::subjectLine() const
{
    const QVector<int> rows = table()->selectedRows();
    return rows.size() == 1 ? problemTitle(problemAt(rows.front())) : WorkPage::subjectLine();
}

// The list has buttons only for what the panel's action row cannot do.
void InboxPage::updateActions()
{
    followSelection();
    WorkPage::updateActions();
    const qsizetype selected = table()->selectedRows().size();
    for (const auto& [id, action] : m_rowActions.asKeyValueRange()) {
        action->setText(acts()->button(id)->text());
        action->setEnabled(acts()->button(id)->isEnabled());
        action->setVisible(selected == 1);
    }
    acts()->setVisible(selected > 1 || (selected == 1 && (!showsInspector() || !detail()->actionRow())));
}

QStringList InboxPage::statusParts() const
{
    QStringList parts = ListPage::statusParts().mid(0, 1);
    AmountSums sum;
    const QVector<int> rows = table()->selectedRows();
    for (const int row : rows)
        if (const std::optional<Amount> amount = problemAt(row).amount)
            sum.add(*amount);
    if (rows.size() > 1)
        parts << tr("%1 selected: %2").arg(formatter().count(rows.size()), sum.text());
    return parts;
}

EmptyText InboxPage::emptyText() const
{
    const bool hasOthers = m_counts.mine + m_counts.others > 0 && !m_listsResolved;
    if (!filter().isEmpty())
        return {EmptyText::Kind::NothingMatches, tr("No items match."),
                hasOthers ? tr("Another tab has matching items.") : tr("Clear the filter to see all items."),
                hasOthers ? tr("Show all") : tr("Clear filter")};
    if (scope() == Scope::Mine && hasOthers)
        return {EmptyText::Kind::AllDone, tr("Nothing is waiting for you."),
                tr("%n items wait for others.", nullptr, m_counts.others), tr("Show all")};
    if (scope() == Scope::Others && hasOthers)
        return {EmptyText::Kind::AllDone, tr("Nothing is waiting for others."), {}, {}};
    return {EmptyText::Kind::AllDone, tr("Nothing is waiting."), tr("Work that needs an operator appears here."), {}};
}

void InboxPage::onEmptyAction()
{
    if (m_counts.mine + m_counts.others > 0 && !m_listsResolved)
        showScope(Scope::All);
    else
        clearFilter();
}

} // namespace tekil::ui::inbox

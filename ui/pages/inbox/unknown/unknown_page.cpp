// What is chosen above and in words narrows one list. It is what is shown, what is counted and what is worked on where
// nothing is selected.
#include "ui/pages/inbox/unknown/unknown_page.h"

#include "ui/pages/inbox/unknown/cause_list.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/bulk_subject.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QMenu>

namespace tekil::ui::inbox {

using namespace Qt::Literals::StringLiterals;
using namespace recovery;

namespace {

struct ListOrder {
    QString column;
    Qt::SortOrder order;
    QString word;
};

QVector<ListOrder> orders()
{
    return {{kByTime, Qt::AscendingOrder, UnknownPage::tr("Oldest first")},
            {kByTime, Qt::DescendingOrder, UnknownPage::tr("Newest first")},
            {kByAmount, Qt::DescendingOrder, UnknownPage::tr("Largest first")},
            {kByAmount, Qt::AscendingOrder, UnknownPage::tr("Smallest first")},
            {kByRisk, Qt::DescendingOrder, UnknownPage::tr("Highest amount × age first")},
            {kByDeadline, Qt::AscendingOrder, UnknownPage::tr("Earliest deadline first")}};
}

QVector<std::pair<QString, QString>> unknownActions()
{
    QVector<std::pair<QString, QString>> actions{{u"resolve"_s, UnknownPage::tr("Resolve")},
                                                 {u"ask"_s, UnknownPage::tr("Inquire now")}};
    return actions << workActions() << std::pair(u"more"_s, UnknownPage::tr("More"));
}

QVector<std::pair<QString, QString>> ageScopes()
{
    return {{u"all"_s, UnknownPage::tr("All")},       {u"0"_s, UnknownPage::tr("Under 5 min")},
            {u"1"_s, UnknownPage::tr("5 to 30 min")}, {u"2"_s, UnknownPage::tr("30 min to 2 h")},
            {u"3"_s, UnknownPage::tr("2 to 24 h")},   {u"4"_s, UnknownPage::tr("Over 24 h")}};
}

} // namespace

UnknownPage::UnknownPage(Session* session)
    : WorkPage(session, {},
               {.id = u"unknown"_s,
                .source = new InboxSource(session),
                .detail = new payments::PaymentInspector(session),
                .sortColumn = kByTime,
                .order = Qt::AscendingOrder,
                .actions = unknownActions(),
                .hiddenColumns = {kByDeadline, u"role"_s},
                .selectsMany = true,
                .followsPayments = true,
                .adjustExport = adjustInboxExport}),
      m_ages(new ScopeChips(ageScopes())), m_causes(new CauseList), m_order(new Button({}))
{
    column()->insertWidget(1, m_causes);
    column()->insertWidget(2, m_ages);
    m_ages->setAccessibleName(tr("Age"));
    addMenus();
    showOrder();
    addKey(u"P"_s, u"ask"_s);
    connect(m_ages, &ScopeChips::scopeChosen, this, &UnknownPage::requery);
    connect(m_causes, &CauseList::causeChosen, this, [this] {
        if (m_causes->chosen()) { // all of it is meant, so no single record stays open
            table()->clearSelection();
            Q_EMIT inspectorWanted(false);
        }
        requery();
    });
    connect(this, &DeskPage::inspectorWanted, this, &UnknownPage::updateSoon);
    start();
}

void UnknownPage::addMenus()
{
    const auto fill = [this](const QString& id, const std::function<void(QMenu*)>& addEntries) {
        auto* entries = new QMenu(acts()->button(id));
        connect(entries, &QMenu::aboutToShow, this, [entries, addEntries] {
            entries->clear();
            addEntries(entries);
        });
        acts()->button(id)->setMenu(entries);
    };
    fill(u"resolve"_s, [this](QMenu* entries) {
        entries->addAction(tr("The provider executed them…"), this, [this] { trigger(u"executed"_s); });
        entries->addAction(tr("The provider did not execute them…"), this, [this] { trigger(u"notExecuted"_s); });
    });
    fill(u"more"_s, [this](QMenu* entries) {
        entries->addAction(tr("Reassign…"), this, [this] { trigger(u"handOver"_s); })
            ->setEnabled(acts()->button(u"take"_s)->isEnabled());
        entries->addAction(tr("Paste a list of executed operations…"), this, [this] { resolveMany(true, {}); });
        entries->addAction(tr("Paste a list of operations that were not executed…"), this,
                           [this] { resolveMany(false, {}); });
    });
    // The button names the order, also where no column header can.
    auto* menu = new QMenu(m_order);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        for (const ListOrder& one : orders()) {
            QAction* action = menu->addAction(one.word, this, [this, one] {
                table()->setSort(one.column, one.order);
                Q_EMIT table()->sortRequested(one.column, one.order);
            });
            action->setCheckable(true);
            action->setChecked(one.word == m_order->text());
        }
    });
    m_order->setMenu(menu);
    filterBar()->row()->addWidget(m_order);
}

void UnknownPage::showOrder()
{
    for (const ListOrder& one : orders())
        if (one.column == table()->sortColumn() && one.order == table()->sortOrder())
            m_order->setText(one.word);
    m_order->setAccessibleName(tr("Sort: %1").arg(m_order->text()));
}

void UnknownPage::showAges()
{
    for (const auto& [id, label] : ageScopes()) {
        const Sums& sums = id == u"all" ? m_summary.all : m_summary.ages.at(id.toUInt());
        m_ages->setWord(id, u"%1 (%2)"_s.arg(label, formatter().count(sums.items)));
    }
}

QString UnknownPage::subtitle() const
{
    const QStringList sums = m_summary.unknown.money.texts();
    return sums.isEmpty() ? QString() : tr("At risk: %1").arg(sums.join(u" · "_s));
}

void UnknownPage::showFiltered(const QString& filter)
{
    m_ages->choose(u"all"_s);
    m_causes->clearChoice();
    source()->narrow(chosen());
    ListPage::showFiltered(filter == u"tab:refunds"       ? u"kind:refund"_s
                           : filter == u"tab:withdrawals" ? u"kind:withdrawal"_s
                                                          : filter);
    requery();
}

void UnknownPage::refreshRows()
{
    model()->refresh();
    readSummary();
}

// One at a time: cancelling the previous one would leave a large outage without any.
void UnknownPage::readSummary()
{
    m_isSummaryDue = std::exchange(m_isReadingSummary, true);
    if (m_isSummaryDue)
        return;
    session()->ask(Lane::Read, {summaryQuery()}, this, [this](const Answer& got) {
        m_isReadingSummary = false;
        if (got.failed())
            return; // the list reports it
        m_summary = summaryOf(got);
        m_causes->setReading(m_summary, session()->serverNowUs());
        showAges();
        if (source()->narrow(chosen())) // an outage that goes on is the same choice, with more operations
            model()->refresh();
        if (m_isSummaryDue)
            readSummary();
        updateSoon();
    });
}

Narrowed UnknownPage::chosen() const
{
    Narrowed chosen;
    if (const Cause* cause = m_causes->chosen())
        chosen.cause = Cause{cause->provider, cause->reason, cause->firstUs, cause->lastUs, {}};
    if (m_causes->isSinglesChosen())
        chosen.ids = m_summary.singleIds;
    if (m_ages->chosen() != u"all")
        chosen.age = m_ages->chosen().toInt();
    chosen.words = filter();
    return chosen;
}

void UnknownPage::requery()
{
    source()->narrow(chosen());
    showOrder();
    ListPage::requery();
}

EmptyText UnknownPage::emptyText() const
{
    if (chosen() != Narrowed())
        return {EmptyText::Kind::NothingMatches, tr("No items match."),
                !filter().isEmpty()     ? tr("Clear the filter to see all items.")
                : m_causes->hasChoice() ? tr("The list is limited to the cause chosen above.")
                                        : tr("The list is limited to the age chosen above."),
                tr("Show all")};
    return {EmptyText::Kind::AllDone,
            tr("Nothing is Unknown."),
            tr("Operations that are pending at a provider appear here once they are overdue."),
            {}};
}

void UnknownPage::onEmptyAction()
{
    m_ages->choose(u"all"_s);
    m_causes->clearChoice();
    filterBar()->clear();
    requery();
}

// Without a selection, actions apply to the chosen cause; but never in place of a selected item that has ended.
bool UnknownPage::meansCause() const
{
    return table()->selectedRows().isEmpty() && !table()->isSelectionAway() && m_causes->chosen();
}

int UnknownPage::subjectCount() const
{
    const std::int64_t listed = model()->total().value_or(RecordTotal()).count;
    return meansCause() ? static_cast<int>(std::min<std::int64_t>(listed, kMostIds)) : WorkPage::subjectCount();
}

void UnknownPage::updateActions()
{
    const int count = subjectCount();
    const auto canInquire = [this](int row) { return model()->raw(row, kCanInquireCell).toBool(); };
    const bool isPossible = count > 0 && count <= kMostIds && obstacle().isEmpty();
    const bool hasInquiry = meansCause() ? count > 0 && model()->rowCount() > 0 && canInquire(0)
                                         : std::ranges::any_of(table()->selectedRows(), canInquire);
    // The panel has the only action row for a single operation.
    const bool isInPanel = table()->selectedRows().size() == 1 && showsInspector();
    for (const QString& action : {u"resolve"_s, u"ask"_s, u"more"_s})
        acts()->setOffered(action, !isInPanel);
    acts()->setOffered(u"handOver"_s, isInPanel);
    acts()->setAllowed(u"resolve"_s, isPossible);
    acts()->setAllowed(u"ask"_s, isPossible && hasInquiry);
    acts()->setAllowed(u"more"_s, obstacle().isEmpty());
    WorkPage::updateActions();
    if (const std::int64_t listed = model()->total().value_or(RecordTotal()).count; meansCause())
        acts()->setSelectionText(listed > count
                                     ? tr("Oldest %1 of %2").arg(formatter().count(count), formatter().count(listed))
                                     : tr("%n with the same cause", nullptr, count));
    if (isPossible && !hasInquiry && !isInPanel)
        acts()->setReason(actionObstacleText(u"cannot_be_asked"_s));
    if (count == 0 && obstacle().isEmpty() && !table()->isSelectionAway())
        acts()->setReason(meansCause() ? tr("The list is loading.") : tr("Select items or a cause."));
}

void UnknownPage::trigger(const QString& id)
{
    if (id != u"executed"_s && id != u"notExecuted"_s)
        return WorkPage::trigger(id);
    forSubjects([this, id](const QStringList& ids) {
        if (!ids.isEmpty())
            resolveMany(id == u"executed"_s, ids);
    });
}

void UnknownPage::resolveMany(bool isExecuted, const QStringList& ids)
{
    const QString kind = isExecuted ? u"resolve_many_charged"_s : u"resolve_many_not_charged"_s;
    auto* dialog = new actions::RequestDialog(session(), kind, actions::bulkSubject(kind, ids), this);
    connect(dialog, &actions::RequestDialog::requested, this, [this] {
        showResult(MessageBand::Kind::Quiet, actions::submittedText());
        refreshNow();
    });
    dialog->open();
}

// All of a cause are read anew, also what the list has not read yet, and no more than were counted.
void UnknownPage::forSubjects(std::function<void(const QStringList&)> then)
{
    if (!meansCause())
        return then(table()->selectedIds());
    const std::optional<Query> query = source()->idsQuery(subjectCount());
    if (!query)
        return; // the list says so
    session()->ask(Lane::Inspector, {*query}, this, [this, then](const Answer& got) {
        if (got.failed()) {
            const Problem problem = problemOf(*got.error);
            return showResult(MessageBand::Kind::Failed, tr("Nothing was changed.") + u' ' + problem.what,
                              problem.whatToDo);
        }
        QStringList all;
        for (const Row& row : got.rows.front())
            all << row.text(0).section(u'/', 1); // a cause has only operations
        then(all);
    });
}

QString UnknownPage::subjectLine() const
{
    return meansCause() ? causeSentence(*m_causes->chosen(), session()->serverNowUs()) : WorkPage::subjectLine();
}

} // namespace tekil::ui::inbox

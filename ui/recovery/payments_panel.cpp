// What is chosen above and in words narrows one list. It is what is shown, what is counted and what is worked on where
// nothing is selected.
#include "ui/recovery/payments_panel.h"

#include "ui/db/problem.h"
#include "ui/records/actions/bulk_subject.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/records/payments/payment_syntax.h"
#include "ui/records/recovery/work_dialogs.h"
#include "ui/recovery/cause_list.h"
#include "ui/recovery/risk_line.h"
#include "ui/recovery/unknown_filter.h"
#include "ui/widgets/tables/amount_sums.h"
#include "ui/widgets/tables/record_view.h"

#include <QEvent>
#include <QMenu>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ListOrder {
    QString column;
    Qt::SortOrder order;
    QString word;
};

QVector<ListOrder> orders()
{
    return {{kByTime, Qt::AscendingOrder, PaymentsPanel::tr("Oldest first")},
            {kByTime, Qt::DescendingOrder, PaymentsPanel::tr("Newest first")},
            {kByAmount, Qt::DescendingOrder, PaymentsPanel::tr("Largest first")},
            {kByAmount, Qt::AscendingOrder, PaymentsPanel::tr("Smallest first")},
            {kByRisk, Qt::DescendingOrder, PaymentsPanel::tr("Highest amount × age first")}};
}

} // namespace

PaymentsPanel::PaymentsPanel(Session* session)
    : ListPage(session, {.id = u"unknown"_s,
                         .columns = unknownColumns,
                         .source = new UnknownSource(session),
                         .detail = new payments::PaymentInspector(session),
                         .sortColumn = kByTime,
                         .order = Qt::AscendingOrder,
                         .syntax = unknownSyntax(),
                         .actions = {u"ask"_s, u"note"_s, u"take"_s, u"handOver"_s},
                         .selectsMany = true,
                         .reading = ListSpec::Reading::FromSignIn,
                         .followsPayments = true,
                         .adjustExport = adjustUnknownExport}),
      m_risk(new RiskLine), m_causes(new CauseList), m_order(new Button({}))
{
    column()->insertWidget(1, m_risk);
    column()->insertWidget(2, m_causes);
    addOrderMenu();
    acts()->add(u"charged"_s, {}, {}, true);
    acts()->add(u"notCharged"_s, {});
    addListMenu();
    addKey(u"P"_s, u"ask"_s);
    addKey(u"O"_s, u"note"_s);
    addKey(u"T"_s, u"take"_s);
    connect(m_risk, &RiskLine::ageChosen, this, &PaymentsPanel::requery);
    connect(m_causes, &CauseList::causeChosen, this, [this] {
        if (m_causes->chosen())
            table()->clearSelection(); // all of it is meant
        requery();
    });
    spec().detail->installEventFilter(this);
    start();
}

// The button names the order, also where no column header can.
void PaymentsPanel::addOrderMenu()
{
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

void PaymentsPanel::addListMenu()
{
    Button* button = acts()->add(u"list"_s, {});
    auto* menu = new QMenu(button);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        menu->addAction(tr("Mark as charged…"), this, [this] { resolveMany(true, {}); });
        menu->addAction(tr("Mark as not charged…"), this, [this] { resolveMany(false, {}); });
    });
    button->setMenu(menu);
}

void PaymentsPanel::showOrder()
{
    for (const ListOrder& one : orders())
        if (one.column == table()->sortColumn() && one.order == table()->sortOrder())
            m_order->setText(one.word);
    m_order->setAccessibleName(tr("Sort: %1").arg(m_order->text()));
}

// The record beside the list offers what resolves it; the same two buttons twice would ask which to press.
bool PaymentsPanel::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        updateSoon();
    return ListPage::eventFilter(watched, event);
}

void PaymentsPanel::refreshRows()
{
    model()->refresh();
    readSummary();
}

void PaymentsPanel::readSummary()
{
    session()->cancel(m_request);
    m_request = session()->ask(Lane::Read, unknownQueries(), this, [this](const Answer& got) {
        if (got.failed())
            return; // the list tells what there is to tell
        m_reading = unknownReadingOf(got);
        m_risk->setReading(m_reading);
        m_causes->setReading(m_reading, session()->serverNowUs());
        if (source()->narrow(chosen())) // an outage that goes on is the same choice, and more payments
            model()->refresh();
        updateActions();
        Q_EMIT statusChanged();
    });
}

Narrowed PaymentsPanel::chosen() const
{
    Narrowed chosen;
    if (const Cause* cause = m_causes->chosen())
        chosen.cause = Cause{cause->provider, cause->reason, cause->firstUs, cause->lastUs, {}, {}};
    if (m_causes->isSinglesChosen())
        chosen.ids = m_reading.singleIds;
    chosen.age = m_risk->chosenAge();
    chosen.words = filter();
    return chosen;
}

void PaymentsPanel::requery()
{
    source()->narrow(chosen());
    showOrder();
    ListPage::requery();
}

EmptyText PaymentsPanel::emptyText() const
{
    if (m_causes->hasChoice() || m_risk->chosenAge() || !filter().isEmpty())
        return {EmptyText::Kind::NothingMatches, tr("No Unknown payments match."),
                !filter().isEmpty()     ? tr("Clear the filter to see all Unknown payments.")
                : m_causes->hasChoice() ? tr("The list is limited to the cause chosen above.")
                                        : tr("The list is limited to the age chosen above."),
                tr("Show all")};
    return {EmptyText::Kind::AllDone, tr("No Unknown payments."), tr("Every payment has a known outcome."), {}};
}

void PaymentsPanel::onEmptyAction()
{
    m_risk->clearChoice();
    m_causes->clearChoice();
    filterBar()->clear();
    requery();
}

// The selection, or all that is listed of a chosen cause; never that in place of a selected payment which has ended.
// Of very many a part is worked on, the oldest first.
PaymentsPanel::Subjects PaymentsPanel::subjects() const
{
    Subjects subjects{table()->selectedRows(), false, 0};
    subjects.isCause = subjects.rows.isEmpty() && !table()->isSelectionAway() && m_causes->chosen();
    const auto total = model()->total();
    subjects.count = subjects.isCause ? total ? total->count : 0 : subjects.rows.size();
    return subjects;
}

// A bulk request leaves out the payments that have an open request.
QString PaymentsPanel::whyNotResolved(const Subjects& subjects) const
{
    if (subjects.rows.size() != 1)
        return {};
    return model()->isPending(subjects.rows.front()) ? tr("A request for this payment is already open.") : QString();
}

void PaymentsPanel::updateActions()
{
    const Subjects subjects = this->subjects();
    const bool part = subjects.isCause && subjects.count > kMostIds, tooMany = !part && subjects.count > kMostIds;
    const int many = static_cast<int>(std::min<std::int64_t>(subjects.count, part ? kMostIds : subjects.count));
    const bool back = isAllMine(*model(), subjects.rows, session()->facts().login);
    const QString sum = sumOf(*model(), subjects.rows).text();
    acts()->setSelectionText(subjects.isCause ? tr("%n with the same cause", nullptr, many)
                             : many > 0       ? tr("%n selected", nullptr, many) + u"  "_s + sum
                                              : QString());
    acts()->button(u"ask"_s)->setText(part       ? tr("Inquire oldest %1").arg(formatter().count(many))
                                      : many > 1 ? tr("Inquire all %1").arg(formatter().count(many))
                                                 : tr("Inquire now"));
    acts()->button(u"take"_s)->setText(back       ? tr("Unassign")
                                       : part     ? tr("Assign oldest %1 to me").arg(formatter().count(many))
                                       : many > 1 ? tr("Assign all %1 to me").arg(formatter().count(many))
                                                  : tr("Assign to me"));
    const QString blocked = obstacle();
    const QString unresolved = whyNotResolved(subjects);
    for (const QString& act : {u"ask"_s, u"note"_s, u"take"_s, u"handOver"_s})
        acts()->setAllowed(act, many > 0 && !tooMany && blocked.isEmpty());
    for (const QString& act : {u"charged"_s, u"notCharged"_s}) {
        acts()->setOffered(act, subjects.isCause || many > 1 || !inspector()->isVisible());
        acts()->setAllowed(act, many > 0 && !tooMany && unresolved.isEmpty() && blocked.isEmpty());
    }
    const QString count = formatter().count(many);
    acts()->button(u"charged"_s)->setText(many > 1 ? tr("Mark %1 as charged…").arg(count) : tr("Mark as charged…"));
    acts()
        ->button(u"notCharged"_s)
        ->setText(many > 1 ? tr("Mark %1 as not charged…").arg(count) : tr("Mark as not charged…"));
    acts()->setAllowed(u"list"_s, blocked.isEmpty());
    acts()->setReason(!blocked.isEmpty()         ? blocked
                      : many == 0                ? subjects.isCause             ? tr("The list is loading.")
                                                   : table()->isSelectionAway() ? tr("The selected payments are no longer listed.")
                                                                                : tr("Select payments or a cause.")
                                     : tooMany ? tr("Select at most %1 payments.").arg(formatter().count(kMostIds))
                      : inspector()->isVisible() ? QString()
                                                 : unresolved);
}

void PaymentsPanel::trigger(const QString& id)
{
    if (id == u"ask"_s)
        return forSubjects([this](const QStringList& ids) { send(Work::AskNow, ids); });
    if (id == u"note"_s)
        return addNote();
    if (id == u"handOver"_s)
        return handOver();
    if (id == u"take"_s) {
        const bool back = isAllMine(*model(), table()->selectedRows(), session()->facts().login);
        return forSubjects([this, back](const QStringList& ids) { send(back ? Work::GiveBack : Work::Take, ids); });
    }
    if (id == u"list"_s)
        return; // its menu acts
    // The form stands over its record; where that is not read yet or has changed, it says what there is to say.
    if (const QStringList ids = table()->selectedIds(); ids.size() == 1) {
        showRecord(ids.front());
        Q_EMIT inspectorWanted(true);
        static_cast<payments::PaymentInspector*>(inspector())
            ->requestFor(ids.front(), id == u"charged"_s ? u"resolve_charged"_s : u"resolve_not_charged"_s);
        return;
    }
    forSubjects([this, id](const QStringList& ids) {
        if (!ids.isEmpty())
            resolveMany(id == u"charged"_s, ids);
    });
}

void PaymentsPanel::resolveMany(bool isCharged, const QStringList& ids)
{
    const QString kind = isCharged ? u"resolve_many_charged"_s : u"resolve_many_not_charged"_s;
    auto* dialog = new actions::RequestDialog(session(), kind, actions::bulkSubject(kind, ids), this);
    connect(dialog, &actions::RequestDialog::requested, this, [this] {
        showResult(MessageBand::Kind::Quiet, tr("The request awaits approval."),
                   tr("Follow it on the Approvals page."));
        refreshNow();
    });
    dialog->open();
}

// All of a cause are read anew, also what the list has not read yet, and no more than were counted.
void PaymentsPanel::forSubjects(std::function<void(const QStringList&)> then)
{
    const Subjects subjects = this->subjects();
    if (!subjects.isCause)
        return then(table()->selectedIds());
    const int most = static_cast<int>(std::min<std::int64_t>(subjects.count, kMostIds));
    const std::optional<Query> query = source()->idsQuery(most);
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
            all << row.text(0);
        then(all);
    });
}

QString PaymentsPanel::subjectLine() const
{
    const QStringList ids = table()->selectedIds();
    if (ids.size() == 1)
        return tr("Invoice %1")
            .arg(model()->raw(model()->rowOf(ids.front()), model()->columnOf(u"invoice"_s)).toString());
    const Cause* cause = m_causes->chosen();
    return ids.isEmpty() && cause ? causeSentence(*cause, session()->serverNowUs())
                                  : tr("%n payments", nullptr, static_cast<int>(ids.size()));
}

void PaymentsPanel::addNote()
{
    // What it is about is fixed before anything is written: the list goes on meanwhile.
    forSubjects([this, subject = subjectLine()](const QStringList& ids) {
        if (ids.isEmpty())
            return;
        auto* dialog = new NoteDialog(this, subject);
        connect(dialog, &NoteDialog::noteGiven, this,
                [this, ids](const QString& note) { send(Work::Note, ids, note); });
        dialog->open();
    });
}

void PaymentsPanel::handOver()
{
    forSubjects([this, subject = subjectLine()](const QStringList& ids) {
        if (ids.isEmpty())
            return;
        auto* dialog = new HandOverDialog(session(), this, subject);
        connect(dialog, &HandOverDialog::personChosen, this,
                [this, ids](const QString& login) { send(Work::HandOver, ids, login); });
        dialog->open();
    });
}

void PaymentsPanel::send(Work work, const QStringList& ids, const QString& text)
{
    if (ids.isEmpty())
        return;
    const int row = ids.size() == 1 ? model()->rowOf(ids.front()) : -1;
    const QString subject = row >= 0
                                ? tr("invoice %1").arg(model()->raw(row, model()->columnOf(u"invoice"_s)).toString())
                                : tr("%n payments", nullptr, static_cast<int>(ids.size()));
    submit(workAct(work, ids, subject, text), [this, work](const ActState& state) {
        if (state.kind != ActState::Kind::Answered)
            return;
        const Tally tally = tallyOf(state.answer);
        if (work != Work::AskNow)
            return showTally(work, tally, false);
        // The page's summary may be old or not loaded yet, so check now that an engine will run the inquiries.
        resultBand()->hide();
        session()->ask(Lane::Inspector, {engineAsksQuery()}, this, [this, tally](const Answer& got) {
            showTally(Work::AskNow, tally, !got.failed() && !got.rows.front().front().boolean(0));
        });
    });
}

void PaymentsPanel::showTally(Work work, const Tally& tally, bool isQueued)
{
    showResult(tally.refused.isEmpty() && !isQueued ? MessageBand::Kind::Quiet : MessageBand::Kind::Warning,
               tallySentence(work, tally, isQueued ? session()->serverNowUs() : 0), tallyRefusals(tally));
}

QString PaymentsPanel::countText(std::int64_t count, bool isExact) const
{
    return isExact ? tr("%n payments in total", nullptr, static_cast<int>(count))
                   : tr("%1 or more payments").arg(formatter().count(count));
}

void PaymentsPanel::retranslate()
{
    table()->mainView()->setAccessibleName(tr("Unknown payments"));
    filterField()->setPlaceholderText(
        tr("field:value, for example provider:bank or amount>%1").arg(formatter().amount(100'000, 2)));
    filterField()->setToolTip(tr("invoice: key: merchant: provider: currency: amount> created: id:"));
    acts()->button(u"note"_s)->setText(tr("Add note…"));
    acts()->button(u"handOver"_s)->setText(tr("Reassign…"));
    acts()->button(u"list"_s)->setText(tr("Resolve from a list"));
    showOrder();
}

} // namespace tekil::ui::recovery

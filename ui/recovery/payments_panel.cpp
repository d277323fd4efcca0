// What is chosen above and in words narrows one list. It is what is shown, what is counted and what is worked on where
// nothing is selected.
#include "ui/recovery/unknown_page.h"

#include "ui/db/problem.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/records/recovery/work_dialogs.h"
#include "ui/recovery/cause_list.h"
#include "ui/recovery/list_bar.h"
#include "ui/recovery/refunds_panel.h"
#include "ui/recovery/risk_line.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/inputs/count_tabs.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/tables/amount_sums.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QMenu>
#include <QPainter>
#include <QShortcut>

#include <algorithm>
#include <utility>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

constexpr int kPaymentsTab = 0, kRefundsTab = 1;
constexpr auto kRefundsFilter = "tab:refunds"_L1;

UnknownPage::UnknownPage(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_source(new UnknownSource(session, this)),
      m_inspector(new payments::PaymentInspector(session)), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_scope(new Label({}, Face::Body, QFont::Normal, Ink::Second)), m_columns(new Button({})), m_risk(new RiskLine),
      m_causes(new CauseList), m_model(new KeysetModel(unknownColumns(), m_source, this)),
      m_table(new RecordTable(tr("Unknown payments"))), m_result(new MessageBand(MessageBand::Kind::Quiet)),
      m_acts(new ActionBar), m_tabs(new CountTabs), m_payments(new QWidget), m_refunds(new RefundsPanel(session))
{
    makeTable();
    m_bar = new ListBar(session, m_table);
    build();
    addKeys();
    connectParts();
    connectRefunds();
    retranslate();
    narrow();
    readAll();
}

UnknownPage::~UnknownPage()
{
    delete m_table; // before its model
}

void UnknownPage::build()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(px(16), px(12), px(16), px(12));
    head->setSpacing(px(12));
    head->addWidget(m_title);
    m_tabs->add({});
    m_tabs->add({});
    head->addWidget(m_tabs);
    m_scope->setElided(true);
    head->addWidget(m_scope, 1);
    m_columns->setLineIcon(Icon::Columns);
    head->addWidget(m_columns);
    column->addLayout(head);
    column->addWidget(m_payments, 1);
    column->addWidget(m_refunds, 1);
    m_refunds->hide();
    column = new QVBoxLayout(m_payments);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_risk);
    column->addWidget(m_causes);
    column->addWidget(m_bar);
    column->addWidget(m_table, 1);
    m_result->hide();
    column->addWidget(m_result);
    m_acts->add(u"ask"_s, {});
    m_acts->add(u"note"_s, {});
    m_acts->add(u"take"_s, {});
    m_acts->add(u"handOver"_s, {});
    m_acts->add(u"charged"_s, {}, {}, true);
    m_acts->add(u"notCharged"_s, {});
    column->addWidget(m_acts);
}

// Single letters act only while the list has the focus, so that nobody types an act.
void UnknownPage::addKeys()
{
    const auto onList = [this](const QString& key, std::function<void()> act) {
        auto* shortcut = new QShortcut(QKeySequence(key), m_table);
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        connect(shortcut, &QShortcut::activated, this, std::move(act));
    };
    onList(u"N"_s, [this] { next(1); });
    onList(u"Shift+N"_s, [this] { next(-1); });
    for (const auto& [key, id] :
         {std::pair(u"P"_s, u"ask"_s), std::pair(u"O"_s, u"note"_s), std::pair(u"T"_s, u"take"_s)}) {
        m_acts->button(id)->setKeyCap(key);
        m_acts->button(id)->setShortcut({}); // it is the list's
        onList(key, [this, name = id] {
            showActs(); // the list may have gone on in this very turn
            if (m_acts->button(name)->isEnabled())
                act(name);
        });
    }
}

void UnknownPage::makeTable()
{
    m_model->setNow(m_session->serverNowUs());
    m_table->setModel(m_model);
    m_table->setStateKey(u"unknown"_s);
    m_table->setSort(kByTime, Qt::AscendingOrder);
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& id) {
        if (!id.isEmpty() && !showsRefunds())
            m_inspector->open(id);
    });
    connect(m_table, &RecordTable::activated, this, [this](const QString& id) {
        m_inspector->open(id);
        Q_EMIT inspectorWanted(true);
    });
    connect(m_table, &RecordTable::windowWanted, this, &UnknownPage::openWindow);
    connect(m_table, &RecordTable::emptyActionRequested, this, [this] {
        m_risk->clearChoice();
        m_causes->clearChoice();
        m_bar->clear();
        narrow();
    });
    // A refresh tells each cell by itself, and thousands may be selected: looked at once, when the turn is over.
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, [this] {
        showActs();
        Q_EMIT statusChanged();
    });
    const auto soon = [this] { m_soon.start(0); };
    connect(m_table, &RecordTable::selectionChanged, this, soon);
    connect(m_model, &RecordModel::statusChanged, this, soon);
    connect(m_model, &RecordModel::totalChanged, this, soon);
    connect(m_model, &QAbstractItemModel::rowsInserted, this, soon);
    connect(m_model, &QAbstractItemModel::rowsRemoved, this, soon);
    connect(m_model, &QAbstractItemModel::dataChanged, this, soon);
}

void UnknownPage::connectParts()
{
    connect(m_session, &Session::changed, this, &UnknownPage::readAll);
    connect(m_session, &Session::stateChanged, this, [this] {
        showActs();
        showScope();
    });
    connect(m_risk, &RiskLine::ageChosen, this, &UnknownPage::narrow);
    connect(m_causes, &CauseList::causeChosen, this, [this] {
        if (m_causes->chosen())
            m_table->clearSelection(); // all of it is meant
        narrow();
    });
    connect(m_bar, &ListBar::chosen, this, &UnknownPage::narrow);
    connect(m_columns, &Button::clicked, this, &UnknownPage::showColumns);
    connect(m_acts, &ActionBar::triggered, this, &UnknownPage::act);
    connect(m_inspector, &payments::PaymentInspector::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    connectRecord(m_inspector);
    connect(m_inspector, &payments::PaymentInspector::windowRequested, this, &UnknownPage::openWindow);
    m_inspector->installEventFilter(this);
}

void UnknownPage::connectRefunds()
{
    connect(m_tabs, &QTabBar::currentChanged, this, [this] {
        m_payments->setVisible(!showsRefunds());
        m_refunds->setVisible(showsRefunds());
        showScope();
        Q_EMIT inspectorWanted(false); // it shows a record of the other tab
        Q_EMIT statusChanged();
    });
    connect(m_refunds, &RefundsPanel::refreshed, this, [this] {
        showScope();
        Q_EMIT statusChanged();
    });
    connect(m_refunds, &RefundsPanel::paymentSelected, this, [this](const QString& id, bool activated) {
        if (showsRefunds())
            m_inspector->open(id);
        if (activated)
            Q_EMIT inspectorWanted(true);
    });
    connect(m_refunds, &RefundsPanel::requestWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
}

bool UnknownPage::showsRefunds() const
{
    return m_tabs->currentIndex() == kRefundsTab;
}

QString UnknownPage::id() const
{
    return u"unknown"_s;
}

QString UnknownPage::word() const
{
    return tr("Unknown");
}

QWidget* UnknownPage::inspector()
{
    return m_inspector;
}

void UnknownPage::focusFilter()
{
    m_tabs->setCurrentIndex(kPaymentsTab);
    m_bar->focusFilter();
}

void UnknownPage::showFiltered(const QString& filter)
{
    m_tabs->setCurrentIndex(filter == kRefundsFilter ? kRefundsTab : kPaymentsTab);
    if (!showsRefunds())
        m_bar->showFiltered(filter);
}

bool UnknownPage::clearFilter()
{
    if (m_bar->filter().isEmpty())
        return false;
    m_bar->clear();
    return true;
}

PagePlace UnknownPage::place() const
{
    if (showsRefunds())
        return {kRefundsFilter, {}};
    return {m_bar->filter(), m_inspector->operationId()};
}

void UnknownPage::goTo(const PagePlace& place)
{
    showFiltered(place.filter);
    DeskPage::goTo(place);
}

void UnknownPage::focusContent()
{
    (showsRefunds() ? m_refunds->table() : m_table)->setFocus(Qt::ShortcutFocusReason);
}

void UnknownPage::refreshNow()
{
    readAll();
    m_inspector->refresh();
}

void UnknownPage::showColumns()
{
    RecordTable* table = showsRefunds() ? m_refunds->table() : m_table;
    table->columnMenu()->popup(m_columns->mapToGlobal(QPoint(0, m_columns->height())));
}

void UnknownPage::tick()
{
    if (m_session->state().reads())
        m_model->setNow(m_session->serverNowUs());
    m_refunds->tick();
    m_inspector->tick();
}

void UnknownPage::open(const QString& operationId)
{
    m_tabs->setCurrentIndex(kPaymentsTab);
    m_table->select(operationId);
    m_inspector->open(operationId);
    Q_EMIT inspectorWanted(true);
}

void UnknownPage::openWindow(const QString& operationId)
{
    payments::PaymentInspector* window = payments::PaymentInspector::openWindow(m_session, operationId);
    connectRecord(window);
    Q_EMIT windowOpened(window);
}

// Where a record leads to, beside the list or in a window of its own.
void UnknownPage::connectRecord(payments::PaymentInspector* record)
{
    connect(record, &payments::PaymentInspector::requestWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
    connect(record, &payments::PaymentInspector::customerWanted, this,
            [this](const QString& id) { Q_EMIT listWanted(u"payments"_s, u"beside:"_s + id); });
}

// The record beside the list offers what resolves it; the same two buttons twice would ask which to press.
bool UnknownPage::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == m_inspector && (event->type() == QEvent::Show || event->type() == QEvent::Hide))
        m_soon.start(0);
    return DeskPage::eventFilter(watched, event);
}

void UnknownPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    if (std::exchange(m_missed, false))
        readAll();
}

void UnknownPage::readAll()
{
    m_missed = !isVisible();
    if (m_missed || !m_session->state().reads())
        return;
    m_model->refresh();
    m_refunds->refresh();
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Read, unknownQueries(), this, [this](const Answer& got) {
        if (got.failed())
            return; // the list tells what there is to tell
        m_reading = unknownReadingOf(got);
        m_risk->setReading(m_reading);
        m_causes->setReading(m_reading, m_session->serverNowUs());
        if (m_source->narrow(chosen())) // an outage that goes on is the same choice, and more payments
            m_model->refresh();
        showScope();
        showActs();
    });
}

Narrowed UnknownPage::chosen() const
{
    Narrowed chosen;
    if (const Cause* cause = m_causes->chosen())
        chosen.cause = Cause{cause->provider, cause->reason, cause->firstUs, cause->lastUs, {}, {}};
    if (m_causes->isSinglesChosen())
        chosen.ids = m_reading.singleIds;
    chosen.age = m_risk->chosenAge();
    chosen.words = m_bar->filter();
    return chosen;
}

void UnknownPage::narrow()
{
    m_source->narrow(chosen());
    m_model->setQuery({m_bar->filter(), m_table->sortColumn(), m_table->sortOrder()});
    showEmptyText();
    showActs();
    Q_EMIT statusChanged();
}

void UnknownPage::showScope()
{
    m_tabs->setCount(kPaymentsTab, m_reading.isRead ? static_cast<int>(m_reading.all.payments) : -1);
    m_tabs->setCount(kRefundsTab, m_refunds->count());
    m_scope->setText(m_reading.all.payments > 0 && !showsRefunds()
                         ? tr("%n payments wait for proof", nullptr, static_cast<int>(m_reading.all.payments))
                         : QString());
}

void UnknownPage::showEmptyText()
{
    if (m_causes->hasChoice() || m_risk->chosenAge() || !m_bar->filter().isEmpty())
        m_table->setEmptyText({EmptyText::Kind::NothingMatches, tr("Nothing unknown is left here."),
                               tr("Show all unknown payments again."), tr("Show all")});
    else
        m_table->setEmptyText(
            {EmptyText::Kind::AllDone, tr("No unknown payments."), tr("Every payment has a known outcome."), {}});
}

// The next item that waits; the one that is worked on stays open in the inspector.
void UnknownPage::next(int step)
{
    m_table->mainView()->step(step);
}

// The selection, or all that is listed of a chosen cause; never that in place of a selected payment which has ended.
// Of very many a part is worked on, the oldest first.
UnknownPage::Subjects UnknownPage::subjects() const
{
    Subjects subjects{m_table->selectedRows(), false, 0};
    subjects.isCause = subjects.rows.isEmpty() && !m_table->isSelectionAway() && m_causes->chosen();
    const auto total = m_model->total();
    subjects.count = subjects.isCause ? total ? total->count : 0 : subjects.rows.size();
    return subjects;
}

// Why the one that is selected cannot be resolved here and now.
QString UnknownPage::whyNotResolved(const Subjects& subjects) const
{
    if (subjects.rows.size() != 1)
        return tr("Select one payment to resolve it.");
    return m_model->isPending(subjects.rows.front()) ? tr("A request for it is open already.") : QString();
}

void UnknownPage::showActs()
{
    const Subjects subjects = this->subjects();
    const bool part = subjects.isCause && subjects.count > kMostIds, tooMany = !part && subjects.count > kMostIds;
    const int many = static_cast<int>(std::min<std::int64_t>(subjects.count, part ? kMostIds : subjects.count));
    const bool back = isAllMine(*m_model, subjects.rows, m_session->facts().login);
    const QString sum = sumOf(*m_model, subjects.rows).text();
    m_acts->setSelectionText(subjects.isCause ? tr("%n of one cause", nullptr, many)
                             : many > 0       ? tr("%n selected", nullptr, many) + u"  "_s + sum
                                              : QString());
    m_acts->button(u"ask"_s)->setText(part       ? tr("Ask for the oldest %1 now").arg(formatter().count(many))
                                      : many > 1 ? tr("Ask for all %1 now").arg(formatter().count(many))
                                                 : tr("Ask now"));
    m_acts->button(u"take"_s)->setText(back       ? tr("Give back")
                                       : part     ? tr("Take the oldest %1").arg(formatter().count(many))
                                       : many > 1 ? tr("Take all %1").arg(formatter().count(many))
                                                  : tr("Take"));
    const QString role = whyNot(m_session->facts().role, u"operations"_s);
    const bool sending = isSending(), connected = m_session->state().reads() && !sending;
    const QString unresolved = whyNotResolved(subjects);
    for (const QString& act : {u"ask"_s, u"note"_s, u"take"_s, u"handOver"_s})
        m_acts->setAllowed(act, many > 0 && !tooMany && role.isEmpty() && connected);
    for (const QString& act : {u"charged"_s, u"notCharged"_s}) {
        m_acts->setOffered(act, !m_inspector->isVisible());
        m_acts->setAllowed(act, unresolved.isEmpty() && role.isEmpty() && connected);
    }
    m_acts->setReason(!role.isEmpty()            ? role
                      : sending                  ? tr("What was done last is on its way.")
                      : !connected               ? tr("Not connected: nothing can be done now.")
                      : many == 0                ? subjects.isCause             ? tr("The list is being read.")
                                                   : m_table->isSelectionAway() ? tr("What was selected has left the list.")
                                                                                : tr("Select payments, or a cause.")
                                     : tooMany ? tr("Select at most %1 payments.").arg(formatter().count(kMostIds))
                      : m_inspector->isVisible() ? QString()
                                                 : unresolved);
}

void UnknownPage::act(const QString& id)
{
    if (id == u"ask"_s)
        return forSubjects([this](const QStringList& ids) { send(Work::AskNow, ids); });
    if (id == u"note"_s)
        return addNote();
    if (id == u"handOver"_s)
        return handOver();
    if (id == u"take"_s) {
        const bool back = isAllMine(*m_model, m_table->selectedRows(), m_session->facts().login);
        return forSubjects([this, back](const QStringList& ids) { send(back ? Work::GiveBack : Work::Take, ids); });
    }
    // The form stands over its record; where that is not read yet or has changed, it says what there is to say.
    if (const QStringList ids = m_table->selectedIds(); ids.size() == 1) {
        m_inspector->open(ids.front());
        Q_EMIT inspectorWanted(true);
        m_inspector->requestFor(ids.front(), id == u"charged"_s ? u"resolve_charged"_s : u"resolve_not_charged"_s);
    }
}

// All of a cause are read anew, also what the list has not read yet, and no more than were counted.
void UnknownPage::forSubjects(std::function<void(const QStringList&)> then)
{
    const Subjects subjects = this->subjects();
    if (!subjects.isCause)
        return then(m_table->selectedIds());
    const int most = static_cast<int>(std::min<std::int64_t>(subjects.count, kMostIds));
    const std::optional<Query> query = m_source->idsQuery(most);
    if (!query)
        return; // the list says so
    m_session->ask(Lane::Read, {*query}, this, [this, then](const Answer& got) {
        if (got.failed()) {
            const Problem problem = problemOf(*got.error);
            return showResult(MessageBand::Kind::Failed, tr("Nothing was done.") + u' ' + problem.what,
                              problem.whatToDo);
        }
        QStringList all;
        for (const Row& row : got.rows.front())
            all << row.text(0);
        then(all);
    });
}

void UnknownPage::showResult(MessageBand::Kind kind, const QString& sentence, const QString& whatToDo)
{
    m_result->setKind(kind);
    m_result->setText(sentence, whatToDo);
    m_result->show();
}

QString UnknownPage::subjectLine() const
{
    const QStringList ids = m_table->selectedIds();
    if (ids.size() == 1)
        return tr("Invoice %1")
            .arg(m_model->raw(m_model->rowOf(ids.front()), m_model->columnOf(u"invoice"_s)).toString());
    const Cause* cause = m_causes->chosen();
    return ids.isEmpty() && cause ? causeSentence(*cause, m_session->serverNowUs())
                                  : tr("%n payments", nullptr, static_cast<int>(ids.size()));
}

void UnknownPage::addNote()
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

void UnknownPage::handOver()
{
    forSubjects([this, subject = subjectLine()](const QStringList& ids) {
        if (ids.isEmpty())
            return;
        auto* dialog = new HandOverDialog(m_session, this, subject);
        connect(dialog, &HandOverDialog::personChosen, this,
                [this, ids](const QString& login) { send(Work::HandOver, ids, login); });
        dialog->open();
    });
}

void UnknownPage::send(Work work, const QStringList& ids, const QString& text)
{
    if (ids.isEmpty() || isSending())
        return;
    m_result->hide();
    const int row = ids.size() == 1 ? m_model->rowOf(ids.front()) : -1;
    const QString subject = row >= 0
                                ? tr("invoice %1").arg(m_model->raw(row, m_model->columnOf(u"invoice"_s)).toString())
                                : tr("%n payments", nullptr, static_cast<int>(ids.size()));
    m_sent = m_session->acts().submit(workAct(work, ids, subject, text), this,
                                      [this, work](const ActState& state) { onWork(work, state); });
    showActs();
}

bool UnknownPage::isSending() const
{
    const ActState* act = m_session->acts().find(m_sent);
    return act && !act->isOver();
}

// What is in doubt, or may be sent again, stands in the window's own band.
void UnknownPage::onWork(Work work, const ActState& state)
{
    if (state.kind == ActState::Kind::Answered) {
        const Tally tally = tallyOf(state.answer);
        const bool queued = work == Work::AskNow && !m_reading.engineAsks;
        showResult(tally.refused.isEmpty() && !queued ? MessageBand::Kind::Quiet : MessageBand::Kind::Warning,
                   tallySentence(work, tally, queued ? m_session->serverNowUs() : 0), tallyRefusals(tally));
    } else if (state.isOver() && !state.maySendAgain()) {
        const ActMessage message = messageOf(state);
        showResult(message.kind, message.sentence, message.whatToDo);
    }
    showActs();
}

QStringList UnknownPage::statusParts() const
{
    if (showsRefunds())
        return {m_refunds->status()};
    const Formatter& words = formatter();
    if (const QString notRead = notReadWords(*m_model); !notRead.isEmpty())
        return {notRead};
    QStringList parts;
    const auto total = m_model->total();
    const int shown = m_model->rowCount();
    parts << (total && total->exact ? tr("%n payments, exact", nullptr, static_cast<int>(total->count))
                                    : tr("%1 payments and more").arg(words.count(shown)));
    if (!m_session->state().reads() && m_session->dataAsOfUs() > 0)
        parts.front() += u", "_s + tr("as of %1").arg(words.shortTime(m_session->dataAsOfUs()));
    if (const QVector<int> rows = m_table->selectedRows(); !rows.isEmpty())
        parts << tr("%n selected: %1", "how many, their sum", static_cast<int>(rows.size()))
                     .arg(sumOf(*m_model, rows).text());
    return parts;
}

void UnknownPage::retranslate()
{
    m_title->setText(tr("Unknown"));
    m_tabs->setAccessibleName(tr("Unknown"));
    m_tabs->setTabText(kPaymentsTab, tr("Payments"));
    m_tabs->setTabText(kRefundsTab, tr("Refunds"));
    m_table->mainView()->setAccessibleName(tr("Unknown payments"));
    m_columns->setText(tr("Columns"));
    m_acts->button(u"note"_s)->setText(tr("Add note…"));
    m_acts->button(u"handOver"_s)->setText(tr("Hand over…"));
    m_acts->button(u"charged"_s)->setText(tr("Resolve as charged…"));
    m_acts->button(u"notCharged"_s)->setText(tr("Resolve as not charged…"));
    showScope();
    showActs();
}

void UnknownPage::changeEvent(QEvent* event)
{
    DeskPage::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    m_model->relabel(unknownColumns());
    m_model->refresh(); // rows say some things in words; the old ones stay until the new are there
    retranslate();
    showEmptyText();
    Q_EMIT statusChanged();
}

void UnknownPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui::recovery

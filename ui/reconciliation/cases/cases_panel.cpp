// One case at a time: each has its own story, and none is ended in bulk.
#include "ui/reconciliation/cases/cases_panel.h"

#include "core/base/clock.h"
#include "ui/lists/scope_chips.h"
#include "ui/reconciliation/cases/case_detail.h"
#include "ui/reconciliation/cases/case_words.h"
#include "ui/reconciliation/requests.h"
#include "ui/records/recovery/work_dialogs.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QMenu>
#include <QShortcut>

#include <algorithm>
#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kCountsPause = 10; // counts are asked for again after that many times as long as they took
const QString kOpened = u"opened"_s;

} // namespace

CasesPanel::CasesPanel(Session* session, QWidget* parent)
    : DeskPanel(parent), m_session(session), m_source(new CaseSource(session, this)), m_detail(new CaseDetail(session)),
      m_scopes(new ScopeChips({filterOf(CaseScope::Open), filterOf(CaseScope::Overdue), filterOf(CaseScope::Mine),
                               filterOf(CaseScope::Resolved)})),
      m_tablePlace(new QWidget), m_result(new MessageBand(MessageBand::Kind::Quiet)), m_acts(new ActionBar)
{
    build();
    addKeys();
    makeTable();
    connect(session, &Session::stateChanged, this, &CasesPanel::showActs);
    connect(m_scopes, &ScopeChips::scopeChosen, this, &CasesPanel::narrow);
    connect(m_acts, &ActionBar::triggered, this, &CasesPanel::act);
    connect(m_detail, &CaseDetail::changed, this, &CasesPanel::showActs);
    connect(m_detail, &CaseDetail::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    connect(m_detail, &CaseDetail::paymentWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"payments"_s, id); });
    connect(m_detail, &CaseDetail::requestWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
    connect(m_detail, &CaseDetail::fileWanted, this, &CasesPanel::fileWanted);
    connect(m_detail, &CaseDetail::endWanted, this, &CasesPanel::askForEnd);
    retranslate();
    m_model->setQuery({filterOf(CaseScope::Open), kOpened, Qt::AscendingOrder});
}

CasesPanel::~CasesPanel()
{
    delete m_table; // before its model
}

void CasesPanel::build()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_scopes);
    auto* place = new QVBoxLayout(m_tablePlace);
    place->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 1);
    m_result->hide();
    column->addWidget(m_result);
    for (const QString& act : {u"take"_s, u"note"_s, u"handOver"_s})
        m_acts->add(act, {});
    column->addWidget(m_acts);
}

// Single letters act only while the list has the focus, so that nobody types an act.
void CasesPanel::addKeys()
{
    const auto onList = [this](const QString& key, std::function<void()> act) {
        auto* shortcut = new QShortcut(QKeySequence(key), m_tablePlace);
        shortcut->setContext(Qt::WidgetWithChildrenShortcut);
        connect(shortcut, &QShortcut::activated, this, std::move(act));
    };
    onList(u"N"_s, [this] { next(1); });
    onList(u"Shift+N"_s, [this] { next(-1); });
    for (const auto& [key, id] : {std::pair(u"T"_s, u"take"_s), std::pair(u"O"_s, u"note"_s)}) {
        m_acts->button(id)->setKeyCap(key);
        m_acts->button(id)->setShortcut({}); // it is the list's
        onList(key, [this, name = id] {
            if (m_acts->button(name)->isEnabled())
                act(name);
        });
    }
}

void CasesPanel::makeTable()
{
    const PageQuery query = m_model ? m_model->query()
                                    : PageQuery{filterOf(CaseScope::Open), kOpened, Qt::AscendingOrder};
    delete m_table;
    delete m_model;
    m_model = new KeysetModel(caseColumns(), m_source, this);
    m_model->setNow(m_session->serverNowUs());
    m_table = new RecordTable(tr("Cases"));
    m_table->setModel(m_model);
    m_table->setStateKey(u"cases"_s);
    m_table->setSort(query.sortColumn, query.order);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_tablePlace->layout()->addWidget(m_table);
    connect(m_table, &RecordTable::sortRequested, this, [this](const QString& column, Qt::SortOrder order) {
        m_model->setQuery({m_model->query().filter, column, order});
    });
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& id) {
        if (!id.isEmpty())
            m_detail->open(id.toLongLong());
        showActs();
    });
    connect(m_table, &RecordTable::activated, this, [this](const QString& id) {
        m_detail->open(id.toLongLong());
        Q_EMIT inspectorWanted(true);
    });
    connect(m_table, &RecordTable::emptyActionRequested, this, [this] { showFiltered(filterOf(CaseScope::Open)); });
    connect(m_model, &RecordModel::statusChanged, this, &DeskPanel::statusChanged);
    connect(m_model, &RecordModel::totalChanged, this, &DeskPanel::statusChanged);
    showEmptyText();
}

QWidget* CasesPanel::inspector()
{
    return m_detail;
}

void CasesPanel::focusContent()
{
    m_table->setFocus(Qt::ShortcutFocusReason);
}

void CasesPanel::refresh()
{
    if (!isVisible() || !m_session->state().reads())
        return;
    m_model->refresh();
    if (!m_detail->isVisible()) // the acts below the list are about it
        m_detail->refresh();
}

void CasesPanel::tick()
{
    if (m_session->state().reads())
        m_model->setNow(m_session->serverNowUs());
    m_detail->tick();
}

void CasesPanel::showColumns(const QPoint& at)
{
    m_table->columnMenu()->popup(at);
}

QString CasesPanel::filter() const
{
    return m_model->query().filter;
}

void CasesPanel::showFiltered(const QString& filter)
{
    const QString scope = caseScopeOf(filter) ? filter : filterOf(CaseScope::Open);
    m_scopes->choose(scope);
    narrow(scope);
}

QString CasesPanel::openRecord() const
{
    return m_detail->caseId() == 0 ? QString() : QString::number(m_detail->caseId());
}

void CasesPanel::open(const QString& caseId)
{
    m_table->select(caseId);
    m_detail->open(caseId.toLongLong());
}

// When a case is due is computed for each: with thousands of open ones that takes long, and is done seldom.
void CasesPanel::readCounts()
{
    const auto since = bootTime() - m_countsAt;
    if (!m_session->state().reads() || (m_countsRequest != 0 && since < m_countsTook * kCountsPause))
        return;
    m_session->cancel(m_countsRequest);
    m_countsAt = bootTime();
    m_countsRequest = m_session->ask(Lane::Inspector, {caseCountsQuery()}, this, [this](const Answer& got) {
        m_countsTook = bootTime() - m_countsAt;
        if (got.failed())
            return; // the list tells what there is to tell
        if (m_counts == caseCountsOf(got.rows.front()))
            return;
        m_counts = caseCountsOf(got.rows.front());
        showScopes();
        Q_EMIT countsChanged();
    });
}

void CasesPanel::narrow(const QString& scope)
{
    const bool resolved = scope == filterOf(CaseScope::Resolved);
    const Qt::SortOrder order = resolved ? Qt::DescendingOrder : Qt::AscendingOrder;
    m_table->setSort(kOpened, order);
    m_model->setQuery({scope, kOpened, order});
    showEmptyText();
    Q_EMIT statusChanged();
}

void CasesPanel::showScopes()
{
    m_scopes->setWord(filterOf(CaseScope::Open), tr("Open"), m_counts.open);
    m_scopes->setWord(filterOf(CaseScope::Overdue), tr("Overdue"), m_counts.overdue);
    m_scopes->setWord(filterOf(CaseScope::Mine), tr("With you"), m_counts.mine);
    m_scopes->setWord(filterOf(CaseScope::Resolved), tr("Resolved"));
}

void CasesPanel::showEmptyText()
{
    const std::optional<CaseScope> scope = caseScopeOf(m_model->query().filter);
    if (!scope || scope == CaseScope::Open)
        return m_table->setEmptyText({EmptyText::Kind::AllDone,
                                      tr("No open cases."),
                                      tr("The books agree with what the providers have told."),
                                      {}});
    if (scope == CaseScope::Resolved)
        return m_table->setEmptyText(
            {EmptyText::Kind::NothingYet, tr("No case was resolved yet."), {}, tr("Show open cases")});
    m_table->setEmptyText({EmptyText::Kind::NothingMatches,
                           scope == CaseScope::Overdue ? tr("No case is overdue.")
                           : scope == CaseScope::Mine  ? tr("You have taken no case.")
                                                       : tr("There is no such case."),
                           {},
                           tr("Show open cases")});
}

// The next one that waits; the one that is worked on stays open in the inspector.
void CasesPanel::next(int step)
{
    m_table->mainView()->step(step);
}

void CasesPanel::showActs()
{
    const std::optional<CaseRecord>& found = m_detail->record();
    const bool chosen = found && !m_table->currentId().isEmpty() && m_table->currentId().toLongLong() == found->id;
    const bool isOpen = chosen && found->isOpen;
    const QString role = whyNot(m_session->facts().role, u"operations"_s);
    const bool ready = role.isEmpty() && m_session->state().reads() && !isSending();
    m_acts->button(u"take"_s)->setText(chosen && found->isMine ? tr("Give back") : tr("Take"));
    m_acts->setAllowed(u"take"_s, ready && isOpen);
    m_acts->setAllowed(u"note"_s, ready && chosen);
    m_acts->setAllowed(u"handOver"_s, ready && isOpen && !found->takenBy.isEmpty());
    m_acts->setReason(!role.isEmpty()                      ? role
                      : isSending()                        ? tr("What was done last is on its way.")
                      : !m_session->state().reads()        ? tr("Not connected: nothing can be done now.")
                      : !chosen                            ? tr("Select a case.")
                      : isOpen && found->takenBy.isEmpty() ? tr("Take it before you hand it over.")
                                                           : QString());
}

void CasesPanel::act(const QString& id)
{
    const std::optional<CaseRecord>& found = m_detail->record();
    if (!found)
        return;
    if (id == u"note"_s)
        return addNote();
    if (id == u"handOver"_s)
        return handOver();
    if (found->isMine)
        return send(handOverCaseAct(found->id, {}, caseSubject(*found)), tr("Given back."));
    send(takeCaseAct(found->id, caseSubject(*found)), tr("Taken. It is with you."));
}

void CasesPanel::addNote()
{
    // What it is about is fixed before anything is written: the list goes on meanwhile.
    const CaseRecord found = *m_detail->record();
    auto* dialog = new recovery::NoteDialog(this, caseSubject(found));
    connect(dialog, &recovery::NoteDialog::noteGiven, this, [this, found](const QString& note) {
        send(noteCaseAct(found.id, note, caseSubject(found)), tr("The note stands at the case."));
    });
    dialog->open();
}

void CasesPanel::handOver()
{
    const CaseRecord found = *m_detail->record();
    auto* dialog = new recovery::HandOverDialog(m_session, this, caseSubject(found));
    connect(dialog, &recovery::HandOverDialog::personChosen, this, [this, found](const QString& login) {
        send(handOverCaseAct(found.id, login, caseSubject(found)), tr("Handed over to %1.").arg(login));
    });
    dialog->open();
}

void CasesPanel::send(const Act& act, const QString& done)
{
    if (isSending())
        return;
    m_result->hide();
    // What is in doubt, or may be sent again, stands in the window's own band.
    m_sent = m_session->acts().submit(act, this, [this, done](const ActState& state) {
        if (state.isOver() && !state.maySendAgain()) {
            const ActMessage message = messageOf(state);
            const bool isDone = message.kind == MessageBand::Kind::Quiet;
            m_result->setKind(message.kind);
            m_result->setText(isDone ? done : message.sentence, isDone ? QString() : message.whatToDo);
            m_result->show();
            m_detail->refresh();
            refresh();
            readCounts();
        }
        showActs();
    });
    showActs();
}

bool CasesPanel::isSending() const
{
    const ActState* act = m_session->acts().find(m_sent);
    return act && !act->isOver();
}

void CasesPanel::askForEnd(const QString& act, const QString& objectId)
{
    const auto done = [this](const QString& requestId) {
        m_result->setKind(MessageBand::Kind::Quiet);
        m_result->setText(tr("Asked for. Another person decides it under Approvals."));
        m_result->setVisible(!requestId.isEmpty());
        m_detail->refresh();
        refresh();
    };
    requestEnd(m_session, act, objectId, *m_detail->record(), this, done);
}

QStringList CasesPanel::statusParts() const
{
    const auto total = m_model->total();
    const int shown = m_model->rowCount();
    QString part = total && total->exact ? tr("%n cases, exact", nullptr, static_cast<int>(total->count))
                                         : tr("%1 cases and more").arg(formatter().count(shown));
    if (!m_session->state().reads() && m_session->dataAsOfUs() > 0)
        part += u", "_s + tr("as of %1").arg(formatter().shortTime(m_session->dataAsOfUs()));
    return {part};
}

void CasesPanel::retranslate()
{
    m_acts->button(u"note"_s)->setText(tr("Add note…"));
    m_acts->button(u"handOver"_s)->setText(tr("Hand over…"));
    m_scopes->setAccessibleName(tr("Which cases"));
    showScopes();
    showActs();
}

void CasesPanel::changeEvent(QEvent* event)
{
    DeskPanel::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    const PageQuery query = m_model->query();
    const QString chosen = openRecord();
    makeTable();
    m_table->select(chosen); // once it is there
    m_model->setQuery(query);
    retranslate();
}

} // namespace tekil::ui::reconciliation

// Nothing of a proposal counts until it is confirmed; what is refused is never proposed again.
#include "ui/reconciliation/proposals/proposals_panel.h"

#include "ui/lists/record_head.h"
#include "ui/reconciliation/cases/case_words.h"
#include "ui/reconciliation/requests.h"
#include "ui/records/recovery/work_dialogs.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/tables/change_table.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPlainTextEdit>
#include <QScrollArea>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ProposalDetail::ProposalDetail(QWidget* parent)
    : RecordPane(parent), m_head(new RecordHead), m_why(new Label({}, Face::Body)), m_sides(new ChangeTable)
{
    body()->addWidget(m_head);
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(16), px(12), px(16), px(16));
    rows->setSpacing(px(12));
    m_why->setWordWrap(true);
    rows->addWidget(m_why);
    rows->addWidget(m_sides);
    rows->addStretch(1);
    body()->addWidget(scrolled(content), 1);
    connect(m_head, &RecordHead::closeRequested, this, &ProposalDetail::closeRequested);
    setProposal(nullptr);
}

void ProposalDetail::setProposal(const Proposal* proposal)
{
    if (!proposal)
        return showNotice(tr("No proposal is selected."), tr("Choose one in the list."));
    const Proposal& one = *proposal;
    m_head->setFace(
        {{Shape::Waiting, tr("Proposed"), {}},
         formatter().full(one.proposedUs),
         tr("This may be %1.", "a payment, or payouts").arg(proposalWord(one)),
         one.provider + u" · "_s + tr("%1, line %2", "a file's name").arg(one.fileName).arg(one.physicalLine),
         one.amount});
    m_why->setText(proposalWhy(one) + u". "_s + tr("It counts only once two people have confirmed it."));
    QVector<ChangeRow> rows{
        {tr("Day"), {dayWord(one.day), one.paymentUs > 0 ? formatter().date(one.paymentUs) : u"–"_s}}};
    if (!one.reference.isEmpty())
        rows << ChangeRow{tr("Reference"), {one.reference, one.invoice.isEmpty() ? u"–"_s : one.invoice}};
    m_sides->setSteps({tr("In the file"), tr("Here")});
    m_sides->setRows(rows);
    showBody();
}

ProposalsPanel::ProposalsPanel(Session* session, QWidget* parent)
    : DeskPanel(parent), m_session(session), m_tablePlace(new QWidget),
      m_result(new MessageBand(MessageBand::Kind::Quiet)), m_acts(new ActionBar), m_detail(new ProposalDetail)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, px(8), 0, 0);
    column->setSpacing(0);
    auto* place = new QVBoxLayout(m_tablePlace);
    place->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 1);
    m_result->hide();
    column->addWidget(m_result);
    for (const QString& act : {u"accept"_s, u"refuse"_s, u"payment"_s})
        m_acts->add(act, {});
    column->addWidget(m_acts);
    makeTable();
    connect(session, &Session::stateChanged, this, &ProposalsPanel::showChosen);
    connect(m_acts, &ActionBar::triggered, this, &ProposalsPanel::act);
    connect(m_detail, &ProposalDetail::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    retranslate();
}

ProposalsPanel::~ProposalsPanel()
{
    delete m_table; // before its model
}

void ProposalsPanel::makeTable()
{
    delete m_table;
    delete m_model;
    m_model = new ProposalModel(this);
    m_table = new RecordTable(tr("Proposals"));
    m_table->setModel(m_model);
    m_table->setStateKey(u"proposals"_s);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setEmptyText({EmptyText::Kind::AllDone,
                           tr("Nothing is proposed."),
                           tr("What fits without doubt is matched by itself."),
                           {}});
    m_tablePlace->layout()->addWidget(m_table);
    connect(m_table, &RecordTable::currentChanged, this, &ProposalsPanel::showChosen);
    connect(m_table, &RecordTable::activated, this, [this] { Q_EMIT inspectorWanted(true); });
}

QWidget* ProposalsPanel::inspector()
{
    return m_detail;
}

QStringList ProposalsPanel::statusParts() const
{
    return {tr("%n proposals", nullptr, count())};
}

void ProposalsPanel::focusContent()
{
    m_table->setFocus(Qt::ShortcutFocusReason);
}

// Few rows, and their number stands on the tab: read also while another one is shown.
void ProposalsPanel::refresh()
{
    if (!m_session->state().reads())
        return;
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Inspector, {proposalsQuery()}, this, [this](const Answer& got) {
        if (got.failed())
            return; // the window says so, and it is read again when the connection is back
        const int before = count();
        m_model->setProposals(proposalsOf(got.rows.front()));
        if (m_table->currentId() != m_wanted)
            m_table->select(m_wanted);
        showChosen();
        if (count() != before)
            Q_EMIT countChanged();
        Q_EMIT statusChanged();
    });
}

void ProposalsPanel::showChosen()
{
    const Proposal* one = m_model->at(m_table->currentId());
    if (one)
        m_wanted = m_table->currentId(); // also for a table that is made anew
    m_detail->setProposal(one);
    const QString role = whyNot(m_session->facts().role, u"operations"_s);
    const bool connected = m_session->state().reads(), ready = one && role.isEmpty() && connected && !one->isAsked;
    m_acts->setAllowed(u"accept"_s, ready);
    m_acts->setAllowed(u"refuse"_s, ready);
    m_acts->setAllowed(u"payment"_s, one && !one->paymentId.isEmpty());
    m_acts->setReason(!role.isEmpty() ? role
                      : !connected    ? tr("Not connected: nothing can be done now.")
                      : !one          ? tr("Select a proposal.")
                      : one->isAsked  ? tr("A request waits for a decision already.")
                                      : QString());
}

void ProposalsPanel::act(const QString& id)
{
    const Proposal* chosen = m_model->at(m_table->currentId());
    if (!chosen)
        return;
    const Proposal one = *chosen; // the list goes on meanwhile
    if (id == u"accept"_s)
        accept(one);
    else if (id == u"refuse"_s)
        refuse(one);
    else
        Q_EMIT recordWanted(u"payments"_s, one.paymentId);
}

void ProposalsPanel::accept(const Proposal& proposal)
{
    requestProposed(m_session, proposal, this, [this](const QString&) {
        m_result->setKind(MessageBand::Kind::Quiet);
        m_result->setText(tr("Asked for. Another person decides it under Approvals."));
        m_result->show();
        refresh();
    });
}

void ProposalsPanel::refuse(const Proposal& proposal)
{
    auto* dialog = new recovery::NoteDialog(this, proposalWord(proposal));
    dialog->setHeading(tr("Refuse the match"), tr("It is never proposed again."));
    dialog->actButton()->setText(tr("Refuse it"));
    connect(dialog, &recovery::NoteDialog::noteGiven, this, [this, proposal](const QString& reason) {
        m_session->acts().submit(refuseProposalAct(proposal, reason), this, [this](const ActState& state) {
            if (!state.isOver() || state.maySendAgain())
                return; // the window's own band tells it
            const ActMessage message = messageOf(state);
            m_result->setKind(message.kind);
            m_result->setText(message.sentence, message.whatToDo);
            m_result->show();
            refresh();
        });
    });
    dialog->open();
}

void ProposalsPanel::retranslate()
{
    m_acts->button(u"accept"_s)->setText(tr("Confirm…"));
    m_acts->button(u"refuse"_s)->setText(tr("Refuse…"));
    m_acts->button(u"payment"_s)->setText(tr("Open payment"));
    showChosen();
}

void ProposalsPanel::changeEvent(QEvent* event)
{
    DeskPanel::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    makeTable();
    retranslate();
    refresh();
}

} // namespace tekil::ui::reconciliation

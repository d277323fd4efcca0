#include "ui/records/suggestions/suggestion_panel.h"

#include "ui/records/actions/effect_summary.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/cases/case_requests.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/suggestions/comparison.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QScrollArea>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qsizetype kLatestEvents = 6;

QString shortMoment(std::int64_t us)
{
    return formatter().date(us) + u' ' + formatter().shortTime(us).left(5);
}

} // namespace

SuggestionPanel::SuggestionPanel(Session* session)
    : RecordInspector(session), m_finding(new MessageBand(MessageBand::Kind::Warning)),
      m_result(new MessageBand(MessageBand::Kind::Quiet)), m_comparison(new Comparison),
      m_effects(new actions::EffectSummary(session)), m_historyTitle(new Label({}, Face::Body, QFont::Bold)),
      m_openRecord(new Button({})), m_history(new FactsList)
{
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, px(8));
    column->setSpacing(px(10));
    column->addWidget(m_finding);
    column->addWidget(m_comparison);
    auto* padded = new QVBoxLayout;
    padded->setContentsMargins(px(16), 0, px(16), 0);
    padded->setSpacing(px(4));
    padded->addWidget(m_effects);
    auto* titleRow = new QHBoxLayout;
    titleRow->addWidget(m_historyTitle, 1);
    titleRow->addWidget(m_openRecord);
    padded->addLayout(titleRow);
    padded->addWidget(m_history);
    column->addLayout(padded);
    column->addStretch(1);
    m_openRecord->setWeight(Button::Weight::Quiet);
    arrange(scrolled(content), {{u"accept"_s, {}}, {u"refuse"_s, {}}, {u"case"_s, {}}, {u"file"_s, {}}});
    body()->insertWidget(body()->indexOf(acts()), m_result);
    m_result->hide();
    connect(m_openRecord, &Button::clicked, this, [this] { act(u"record"_s); });
    connect(session, &Session::stateChanged, this, &SuggestionPanel::showActions);
    showProposal();
}

QVector<Query> SuggestionPanel::queries() const
{
    return kept({proposalQuery(recordId().toLongLong()), payments::notesQuery(u"suggestion"_s, recordId())});
}

void SuggestionPanel::received(const Answer& answer)
{
    session()->cancel(m_paymentRequest);
    const std::optional<Proposal> read = proposalOf(answer.rows.front());
    if (!read) {
        m_proposal.reset();
        return showNotice(tr("This suggestion no longer exists."), {});
    }
    const QVector<payments::DeskNote> notes = payments::deskNotesOf(answer.rows.back());
    read->paymentId.isEmpty() ? take(*read, std::nullopt, notes) : readPayment(*read, notes);
}

void SuggestionPanel::readPayment(const Proposal& proposal, const QVector<payments::DeskNote>& notes)
{
    m_paymentRequest = session()->ask(Lane::Inspector, payments::recordQueries(proposal.paymentId), this,
                                      [this, proposal, notes](const Answer& got) {
                                          take(proposal, got.failed() ? std::nullopt : payments::recordOf(got), notes);
                                      });
}

void SuggestionPanel::take(const Proposal& proposal, const std::optional<payments::PaymentRecord>& payment,
                           const QVector<payments::DeskNote>& notes)
{
    if (QString::number(proposal.id) != recordId())
        return;
    if (m_proposal == proposal && m_payment == payment && m_notes == notes)
        return showBody();
    if (!m_proposal || m_proposal->id != proposal.id)
        m_result->hide();
    m_proposal = proposal;
    m_payment = payment;
    m_notes = notes;
    if (proposal.state == u"proposed")
        m_effects->preview(u"force_match"_s, proposal.objectId, proposal.evidence);
    else
        m_effects->clear();
    showProposal();
    Q_EMIT changed();
}

void SuggestionPanel::showProposal()
{
    if (!m_proposal)
        return showNotice(tr("No suggestion selected."), tr("Select one in the list."));
    showHead();
    showFinding();
    m_comparison->setProposal(*m_proposal);
    showHistory();
    showActions();
    showBody();
}

void SuggestionPanel::showHead()
{
    const Proposal& one = *m_proposal;
    const auto age = [this](std::int64_t sinceUs) {
        return tr("for %1", "how long").arg(formatter().age(session()->serverNowUs() - sinceUs));
    };
    if (m_payment) {
        QStringList names{m_payment->merchant, m_payment->provider};
        if (!m_payment->customer.isEmpty())
            names << tr("customer %1").arg(m_payment->customer);
        head()->setHead({statusWord(m_payment->shownStatus), age(m_payment->stateSinceUs()),
                         operationTitle(m_payment->kind, m_payment->invoice), names.join(u" · "_s),
                         m_payment->amount()});
    } else {
        head()->setHead({{Shape::Waiting, tr("Suggested"), {}},
                         age(one.proposedUs),
                         tr("Deposit for %1").arg(proposalWord(one)),
                         one.provider,
                         one.amount});
    }
    const QString request = m_payment && m_payment->request ? m_payment->request->id : one.requestId;
    showPending(request.isEmpty() ? QString() : tr("A request is pending approval."), {}, request);
}

void SuggestionPanel::showFinding()
{
    const Proposal& one = *m_proposal;
    m_finding->setKind(one.state == u"proposed" ? MessageBand::Kind::Warning : MessageBand::Kind::Quiet);
    if (one.state != u"proposed")
        return m_finding->setText(one.state == u"accepted"  ? tr("This match was approved.")
                                  : one.state == u"refused" ? tr("This match was rejected.")
                                                            : tr("This suggestion no longer applies."));
    if (one.paymentId.isEmpty())
        return m_finding->setText(tr("A bank deposit probably is this payout."),
                                  one.rivals > 0 ? tr("Other payouts add up to the same amount.")
                                                 : tr("It does not name the payout. No other payout is suggested."));
    m_finding->setText(tr("A settlement line probably is this charge."),
                       one.rivals > 0 ? tr("Other payments fit it too. Check with the provider first.")
                                      : tr("It does not name the payment. No other payment is suggested."));
}

// Notes are never left out, however old they are.
void SuggestionPanel::showHistory()
{
    QVector<std::pair<std::int64_t, QString>> events;
    if (m_payment)
        for (const history::HistoryStep& step : history::stepsOf(*m_payment))
            events.append({step.atUs, step.text});
    events.append({m_proposal->proposedUs, tr("%1 imported").arg(m_proposal->fileName)});
    std::ranges::stable_sort(events, {}, &std::pair<std::int64_t, QString>::first);
    events = events.last(std::min(events.size(), kLatestEvents));
    for (const payments::DeskNote& note : m_notes + (m_payment ? m_payment->notes : QVector<payments::DeskNote>()))
        events.append(
            {note.atUs,
             tr("Note from %1: %2").arg(note.who, note.text.isEmpty() ? tr("Hidden for your role.") : note.text)});
    std::ranges::stable_sort(events, {}, &std::pair<std::int64_t, QString>::first);
    QVector<Fact> lines;
    for (const auto& [atUs, text] : std::as_const(events))
        lines << Fact{shortMoment(atUs), text};
    m_history->setFacts(lines);
    m_historyTitle->setText(tr("History"));
    m_openRecord->setText(m_proposal->paymentId.isEmpty() ? tr("Open the payout") : tr("Open the full record"));
}

void SuggestionPanel::showActions()
{
    if (!m_proposal)
        return;
    const Proposal& one = *m_proposal;
    const bool isOpen = one.state == u"proposed";
    const QString blocked = obstacle(!one.requestId.isEmpty() || (m_payment && m_payment->request));
    acts()->button(u"accept"_s)->setText(tr("Request match, %1").arg(amountText(one.amount)));
    acts()->button(u"refuse"_s)->setText(one.paymentId.isEmpty() ? tr("Not this deposit") : tr("Not this charge"));
    acts()->button(u"case"_s)->setText(tr("Open case"));
    acts()->button(u"file"_s)->setText(tr("Open file"));
    for (const QString& id : {u"accept"_s, u"refuse"_s}) {
        acts()->setOffered(id, isOpen);
        acts()->setObstacle(id, blocked);
    }
    acts()->setOffered(u"case"_s, one.caseId != 0);
    acts()->fold({u"accept"_s, u"refuse"_s}, isOpen);
}

void SuggestionPanel::act(const QString& id)
{
    if (!m_proposal || QString::number(m_proposal->id) != recordId())
        return;
    const Proposal& one = *m_proposal;
    if (id == u"accept")
        requestProposed(session(), one, this, [this](const QString&) { refresh(); });
    else if (id == u"refuse")
        refuse();
    else if (id == u"case")
        Q_EMIT recordWanted(u"inbox"_s, u"case/%1"_s.arg(one.caseId));
    else if (id == u"file")
        Q_EMIT recordWanted(u"reconciliation"_s, u"file/%1"_s.arg(one.fileId));
    else if (!one.paymentId.isEmpty())
        Q_EMIT recordWanted(u"record"_s, one.paymentId);
    else if (!one.payouts.isEmpty())
        Q_EMIT recordWanted(u"reconciliation"_s, u"payout/"_s + one.payouts.front().id);
}

void SuggestionPanel::refuse()
{
    auto* dialog = new recovery::NoteDialog(this, {});
    dialog->setHeading(tr("Reject match"), tr("This match will not be suggested again."));
    dialog->actButton()->setText(tr("Reject"));
    const auto report = [this](const ActState& state) {
        if (!state.isOver() || state.maySendAgain())
            return;
        if (const ActMessage message = messageOf(state); !MessageBand::isSuccess(message.kind))
            m_result->showResult(message.kind, message.sentence, message.whatToDo);
        refresh();
    };
    connect(dialog, &recovery::NoteDialog::noteGiven, this, [this, report, one = *m_proposal](const QString& reason) {
        session()->acts().submit(refuseProposalAct(one, reason), this, report);
    });
    dialog->open();
}

} // namespace tekil::ui::reconciliation

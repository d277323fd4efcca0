// What could end a case is asked of the database with each reading; nothing here knows the rules.
#include "ui/records/cases/case_detail.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/cases/case_requests.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/operation/revision_text.h"
#include "ui/records/payments/notes_block.h"
#include "ui/records/transfers/record_link.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QJsonDocument>

#include <algorithm>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

CaseDetail::CaseDetail(Session* session)
    : RecordInspector(session), m_whatToDo(new Label({}, Face::Body)),
      m_outcome(new Label({}, Face::Body, QFont::Medium)), m_toldTitle(new Label({}, Face::Body, QFont::Bold)),
      m_told(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_differences(new ChangeTable),
      m_notes(new payments::NotesBlock)
{
    arrange(stacked({m_evidence, m_whatToDo, m_outcome, m_differences, m_notes, m_toldTitle, m_told}));
    acts()->show();
    for (const actions::ActionKind& kind : actions::actionKinds())
        acts()->add(kind.code, {});
    for (const auto& [id, label] : {std::pair(u"resolve"_s, tr("Resolve")),
                                    {u"payment"_s, {}},
                                    {u"account"_s, tr("Show account")},
                                    {u"file"_s, tr("Open file")},
                                    {u"request"_s, tr("Open approval")}})
        acts()->add(id, label);
    connect(m_evidence, &evidence::EvidenceView::recordWanted, this, &DetailView::recordWanted);
    connect(session, &Session::stateChanged, this, &CaseDetail::showActs);
    showNotice(tr("No case selected."), tr("Select one in the list."));
}

void CaseDetail::received(const Answer& got)
{
    std::optional<CaseRecord> read = caseOf(got);
    if (!read) {
        m_record.reset();
        return showNotice(tr("Case not found."), recordId());
    }
    m_evidence->setEvidence(QJsonDocument::fromJson(got.rows.front().front().text(26).toUtf8()).array());
    if (m_record == read)
        return showBody(); // a reading before may have failed
    m_record = std::move(read);
    showRecord();
    Q_EMIT changed();
}

QString CaseDetail::standingNote() const
{
    const CaseRecord& found = *m_record;
    if (!found.isOpen)
        return formatter().full(found.resolvedUs);
    const std::int64_t now = isCurrent(this) ? session()->serverNowUs() : session()->dataAsOfUs();
    const QString due = found.isOverdue ? tr("was due %1", "a day") : tr("due %1", "a day");
    return tr("for %1", "how long").arg(formatter().age(now - found.openedUs)) + u" · "_s
           + due.arg(dayWord(found.dueOn));
}

QString CaseDetail::outcomeText() const
{
    QStringList lines;
    for (const payments::ExtraCharge& charge : m_record->extraCharges)
        lines << payments::extraChargeText(charge);
    for (const CaseResolution& resolution : m_record->resolutions)
        lines << resolutionLine(resolution);
    if (!m_record->isOpen && m_record->resolutions.isEmpty())
        lines << tr("Resolved automatically: later provider data, or the resolution of another case, explained it.");
    return lines.join(u"\n\n"_s);
}

void CaseDetail::tick()
{
    if (m_record)
        head()->setAge(standingNote());
}

void CaseDetail::showRecord()
{
    showBody();
    const CaseRecord& found = *m_record;
    const CaseWords words = caseWords(found.kind);
    const StateWord standing = found.isRefundDue ? refundDueWord()
                               : !found.isOpen   ? StateWord{Shape::Finalized, tr("Resolved"), {}}
                               : found.isOverdue ? StateWord{Shape::Warning, tr("Overdue"), {}}
                                                 : StateWord{Shape::Waiting, tr("Open"), {}};
    QStringList about{tr("Case %1").arg(found.id)};
    if (!found.invoice.isEmpty())
        about << tr("invoice %1").arg(found.invoice) << found.merchant;
    if (!found.withdrawalReference.isEmpty())
        about << tr("withdrawal %1").arg(found.withdrawalReference) << found.merchant;
    if (!found.provider.isEmpty())
        about << found.provider;
    head()->setHead({standing, standingNote(), words.sentence, about.join(u" · "_s), found.atRisk});
    showPending({});
    if (const auto& request = found.request)
        showPending(tr("A request is pending approval."),
                    tr("%1, by %2", "what was asked for, who").arg(actions::kindWord(request->kind), request->maker),
                    request->id);
    m_whatToDo->setText(revisionText(found.revision, found.isOpen || found.isRefundDue ? words.whatToDo : QString()));
    m_whatToDo->setVisible(!m_whatToDo->text().isEmpty());
    m_outcome->setText(outcomeText());
    m_outcome->setVisible(!m_outcome->text().isEmpty());
    const QVector<ChangeRow> differences = differencesOf(found);
    m_differences->setSteps({tr("Tekil"), found.provider.isEmpty() ? tr("Provider") : found.provider});
    m_differences->setRows(differences);
    m_differences->setVisible(!differences.isEmpty());
    QStringList reports;
    for (const CaseFact& fact : found.facts)
        reports << factLine(fact, found);
    m_told->setText(reports.join(u'\n'));
    m_toldTitle->setText(ownAccount() == 0 ? tr("Provider reports") : tr("Postings"));
    m_toldTitle->setVisible(!found.facts.isEmpty());
    m_notes->setNotes(found.notes);
    showActs();
}

qint64 CaseDetail::ownAccount() const
{
    if (!m_record || m_record->facts.isEmpty() || (m_record->kind != u"debt"_s && m_record->kind != u"suspense"_s))
        return 0;
    return m_record->facts.front().facts.value(u"accountId"_s).toInteger();
}

qint64 CaseDetail::tellingFile() const
{
    if (m_record)
        for (auto fact = m_record->facts.rbegin(); fact != m_record->facts.rend(); ++fact)
            if (const qint64 file = fact->facts.value(u"fileId"_s).toInteger(); file > 0)
                return file;
    return 0;
}

void CaseDetail::showActs()
{
    if (!m_record)
        return;
    const QString blocked = obstacle(m_record->request.has_value());
    QStringList outcomes, possible;
    for (const actions::ActionKind& kind : actions::actionKinds())
        acts()->setOffered(kind.code, std::ranges::count(m_record->actions, kind.code, &PossibleAction::action) > 0);
    for (const PossibleAction& one : std::as_const(m_record->actions)) {
        if (!acts()->button(one.action)) // of a newer database
            continue;
        acts()
            ->button(one.action)
            ->setText(actions::actionKind(one.action).text({.caseKind = m_record->kind}).caseButton);
        acts()->setObstacle(one.action, blocked.isEmpty() ? actionObstacleText(one.obstacle) : blocked);
        if (one.isOutcome())
            outcomes << one.action;
        else if (one.obstacle.isEmpty())
            possible << one.action;
    }
    acts()->setMembers(u"resolve"_s, outcomes);
    acts()->setOffered(u"resolve"_s, !outcomes.isEmpty());
    acts()->setObstacle(u"resolve"_s, blocked);
    acts()->button(u"payment"_s)->setText(transfers::openLinkText(m_record->operationId));
    acts()->setOffered(u"payment"_s, !m_record->paymentState.isEmpty());
    acts()->setOffered(u"account"_s, ownAccount() != 0);
    acts()->setOffered(u"file"_s, tellingFile() != 0);
    acts()->setOffered(u"request"_s, !m_record->resolutions.isEmpty());
    const QStringList ways = outcomes.isEmpty() ? possible : QStringList{u"resolve"_s} + possible;
    acts()->fold((ways + QStringList{u"payment"_s}).mid(0, 2),
                 !ways.isEmpty() && (m_record->isOpen || m_record->isRefundDue));
}

void CaseDetail::act(const QString& id)
{
    if (!m_record)
        return;
    if (id == u"payment"_s)
        return Q_EMIT recordWanted(u"record"_s, m_record->operationId);
    if (id == u"account"_s)
        return Q_EMIT recordWanted(u"accounts"_s, QString::number(ownAccount()));
    if (id == u"file"_s)
        return Q_EMIT recordWanted(u"reconciliation"_s, u"file/%1"_s.arg(tellingFile()));
    if (id == u"request"_s)
        return Q_EMIT recordWanted(u"approvals"_s, m_record->resolutions.back().requestId);
    const auto chosen = std::ranges::find(m_record->actions, id, &PossibleAction::action);
    if (chosen != m_record->actions.end() && recordId() == QString::number(m_record->id))
        requestEnd(session(), id, chosen->objectId, *m_record, this, [this](const QString&) { refresh(); });
}

} // namespace tekil::ui::reconciliation

// A match that the engine has made can be taken back here; what is late or wrong has a case, and is ended there.
#include "ui/records/payouts/payout_detail.h"

#include "ui/records/cases/case_requests.h"
#include "ui/records/cases/case_words.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

PayoutDetail::PayoutDetail(Session* session)
    : RecordInspector(session), m_sentence(new Label({}, Face::Body)),
      m_cameTitle(new Label(tr("Bank deposits"), Face::Body, QFont::Bold)), m_came(new Label({}, Face::Second)),
      m_facts(new FactsList)
{
    arrange(stacked({m_sentence, m_notes, m_facts, m_cameTitle, m_came}),
            {{u"suggestion"_s, tr("Compare with the deposit")},
             {u"import"_s, tr("Import a statement…")},
             {u"undo"_s, tr("Unmatch…")},
             {u"case"_s, tr("Open case")},
             {u"file"_s, tr("Open file")}});
    connect(session, &Session::stateChanged, this, &PayoutDetail::showActs);
    showNotice(tr("No payout selected."), tr("Select one in the list."));
}

void PayoutDetail::received(const Answer& got)
{
    m_notes->read(u"payout"_s, recordId());
    std::optional<PayoutRecord> read = payoutOf(got);
    if (!read) {
        m_record.reset();
        return showNotice(tr("This payout no longer exists."), tr("Its file was withdrawn."));
    }
    if (m_record == read)
        return showBody(); // a reading before may have failed
    m_record = std::move(read);
    showRecord();
}

void PayoutDetail::showRecord()
{
    showBody();
    const PayoutRecord& payout = *m_record;
    head()->setHead({payoutStateWord(payout.state), dayWord(payout.day), tr("Payout from %1").arg(payout.provider),
                     payout.reference.isEmpty() ? payout.merchantNo : payout.reference, payout.amount});
    showPending(payout.isAsked ? tr("A request to unmatch is pending approval.") : QString(),
                tr("Find it on the Approvals page."));
    m_sentence->setText(payout.suggestionId == 0
                            ? payoutSentence(payout)
                            : tr("A bank deposit probably is this payout: %1.").arg(payout.suggestedDeposit));
    const auto money = [&payout](const std::optional<std::int64_t>& minor) {
        return minor ? formatter().money(*minor, payout.amount.exponent, payout.amount.currency) : u"–"_s;
    };
    QVector<Fact> facts{{tr("Amount"), money(payout.amount.minor)}, {tr("Received"), money(payout.arrivedMinor), true}};
    if (payout.writtenOffMinor)
        facts << Fact{tr("Written off"), money(payout.writtenOffMinor)};
    facts << Fact{tr("Expected by"), dayWord(payout.dueDay)};
    if (!payout.merchantNo.isEmpty())
        facts << Fact{tr("Merchant no."), payout.merchantNo};
    if (!payout.cardScheme.isEmpty())
        facts << Fact{tr("Card scheme"), payout.cardScheme};
    facts << Fact{tr("Source file"), payout.fileName};
    m_facts->setFacts(facts);
    QStringList deposits;
    for (const PayoutDeposit& deposit : payout.deposits)
        deposits << depositLine(deposit) + u'\n' + matchedBy(deposit);
    m_came->setText(deposits.join(u"\n\n"_s));
    m_cameTitle->setVisible(!payout.deposits.isEmpty());
    showActs();
}

void PayoutDetail::showActs()
{
    if (!m_record)
        return;
    const QString blocked = obstacle(m_record->isAsked);
    const bool hasCome = !m_record->arrivalId.isEmpty();
    acts()->setOffered(u"undo"_s, hasCome);
    acts()->setObstacle(u"undo"_s, blocked);
    acts()->setOffered(u"case"_s, m_record->caseId != 0);
    acts()->setOffered(u"suggestion"_s, m_record->suggestionId != 0);
    const bool isLate = m_record->state == u"late" && m_record->suggestionId == 0 && m_record->caseId == 0;
    acts()->setOffered(u"import"_s, isLate);
    acts()->setObstacle(u"import"_s, obstacle(false));
    acts()->fold({u"suggestion"_s, u"case"_s, u"import"_s, u"undo"_s, u"file"_s},
                 m_record->suggestionId != 0 || m_record->caseId != 0 || isLate);
}

void PayoutDetail::act(const QString& id)
{
    if (!m_record)
        return;
    if (id == u"undo"_s)
        requestTakingBack(session(), *m_record, this, [this](const QString&) { refresh(); });
    else if (id == u"import"_s)
        Q_EMIT listWanted(u"import"_s, {});
    else if (id == u"suggestion"_s)
        Q_EMIT recordWanted(u"inbox"_s, u"suggestion/%1"_s.arg(m_record->suggestionId));
    else if (id == u"case"_s)
        Q_EMIT recordWanted(u"inbox"_s, u"case/%1"_s.arg(m_record->caseId));
    else
        Q_EMIT recordWanted(u"reconciliation"_s, u"file/%1"_s.arg(m_record->fileId));
}

} // namespace tekil::ui::reconciliation

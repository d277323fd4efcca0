// A match that the engine has made can be taken back here; what is late or wrong has a case, and is ended there.
#include "ui/reconciliation/payouts/payout_detail.h"

#include "ui/reconciliation/cases/case_words.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/panels/facts_list.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QScrollArea>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

PayoutDetail::PayoutDetail(Session* session)
    : RecordInspector(session), m_head(new RecordHead), m_pending(new MessageBand(MessageBand::Kind::Pending)),
      m_sentence(new Label({}, Face::Body)), m_facts(new FactsList),
      m_cameTitle(new Label({}, Face::Body, QFont::Bold)), m_came(new QVBoxLayout), m_acts(new ActionBar)
{
    build();
    connect(session, &Session::stateChanged, this, &PayoutDetail::showActs);
    connect(m_head, &RecordHead::closeRequested, this, &PayoutDetail::closeRequested);
    connect(m_acts, &ActionBar::triggered, this, &PayoutDetail::act);
    retranslate();
}

void PayoutDetail::build()
{
    QVBoxLayout* column = body();
    column->addWidget(m_head);
    m_pending->hide();
    column->addWidget(m_pending);
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(16), px(12), px(16), px(16));
    rows->setSpacing(px(12));
    m_sentence->setWordWrap(true);
    rows->addWidget(m_sentence);
    rows->addWidget(m_facts);
    rows->addWidget(m_cameTitle);
    m_came->setSpacing(px(4));
    rows->addLayout(m_came);
    rows->addStretch(1);
    column->addWidget(scrolled(content), 1);
    for (const QString& act : {u"undo"_s, u"case"_s, u"file"_s})
        m_acts->add(act, {});
    column->addWidget(m_acts);
}

void PayoutDetail::received(const Answer& got)
{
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
    m_head->setFace({payoutStateWord(payout.state), dayWord(payout.day), tr("Payout from %1").arg(payout.provider),
                     payout.reference.isEmpty() ? payout.merchantNo : payout.reference, payout.amount});
    m_pending->setVisible(payout.isAsked);
    m_sentence->setText(payoutSentence(payout));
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
    while (QLayoutItem* item = m_came->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    for (const PayoutDeposit& deposit : payout.deposits) {
        auto* line = new Label(depositLine(deposit), Face::Second);
        auto* how = new Label(matchedBy(deposit), Face::Second, QFont::Normal, Ink::Second);
        for (Label* label : {line, how}) {
            label->setWordWrap(true);
            label->setSelectable();
            m_came->addWidget(label);
        }
    }
    m_cameTitle->setVisible(!payout.deposits.isEmpty());
    showActs();
}

void PayoutDetail::showActs()
{
    if (!m_record)
        return;
    const QString role = whyNot(session()->facts().role, u"operations"_s);
    const bool connected = session()->state().reads(), hasCome = !m_record->arrivalId.isEmpty();
    m_acts->setOffered(u"undo"_s, hasCome);
    m_acts->setAllowed(u"undo"_s, role.isEmpty() && connected && !m_record->isAsked);
    m_acts->setOffered(u"case"_s, m_record->caseId != 0);
    m_acts->setReason(!hasCome            ? QString()
                      : !role.isEmpty()   ? role
                      : !connected        ? tr("Not connected. Actions are unavailable.")
                      : m_record->isAsked ? tr("A request is already pending approval.")
                                          : QString());
}

void PayoutDetail::act(const QString& id)
{
    if (!m_record)
        return;
    if (id == u"undo"_s)
        Q_EMIT takingBackWanted();
    else if (id == u"case"_s)
        Q_EMIT recordWanted(u"reconciliation"_s, u"case/%1"_s.arg(m_record->caseId));
    else
        Q_EMIT recordWanted(u"reconciliation"_s, u"file/%1"_s.arg(m_record->fileId));
}

void PayoutDetail::retranslate()
{
    m_cameTitle->setText(tr("Bank deposits"));
    m_pending->setText(tr("A request to unmatch is pending approval."), tr("Find it on the Approvals page."));
    m_acts->button(u"undo"_s)->setText(tr("Unmatch…"));
    m_acts->button(u"case"_s)->setText(tr("Open case"));
    m_acts->button(u"file"_s)->setText(tr("Open file"));
    if (m_record)
        showRecord();
    else if (recordId().isEmpty())
        showNotice(tr("No payout selected."), tr("Select one in the list."));
}

} // namespace tekil::ui::reconciliation

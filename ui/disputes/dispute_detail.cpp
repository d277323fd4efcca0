#include "ui/disputes/dispute_detail.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/records/actions/dispute_fields.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/panels/facts_list.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QScrollArea>
#include <QToolTip>
#include <QUrl>

namespace tekil::ui::disputes {

using namespace Qt::Literals::StringLiterals;

DisputeDetail::DisputeDetail(Session* session)
    : RecordInspector(session), m_head(new RecordHead), m_advice(new Label({}, Face::Body)), m_facts(new FactsList),
      m_acts(new ActionBar)
{
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(16), px(12), px(16), px(16));
    rows->setSpacing(px(12));
    m_advice->setWordWrap(true);
    rows->addWidget(m_advice);
    rows->addWidget(m_facts);
    rows->addStretch(1);
    for (const QString& id : {u"provider"_s, u"update"_s, u"payment"_s, u"case"_s})
        m_acts->add(id, {});
    body()->addWidget(m_head);
    body()->addWidget(scrolled(content), 1);
    body()->addWidget(m_acts);
    connect(session, &Session::stateChanged, this, &DisputeDetail::showActs);
    connect(m_head, &RecordHead::closeRequested, this, &DisputeDetail::closeRequested);
    connect(m_acts, &ActionBar::triggered, this, &DisputeDetail::act);
    DisputeDetail::retranslate();
}

QVector<Query> DisputeDetail::queries() const
{
    return {ListQuery(sql::console::disputes::disputes)
                .where(u"one"_s, {{u":dispute_id"_s, recordId()}})
                .value(u":limit"_s, 1)
                .build()};
}

void DisputeDetail::received(const Answer& got)
{
    if (got.rows.front().isEmpty()) {
        m_record.reset();
        return showNotice(tr("Dispute not found."), recordId());
    }
    const DisputeRecord read = disputeOf(got.rows.front().front());
    if (m_record == read)
        return showBody();
    m_record = read;
    showRecord();
}

void DisputeDetail::showRecord()
{
    if (!m_record)
        return;
    showBody();
    const DisputeRecord& dispute = *m_record;
    const auto money = [](const Amount& amount) {
        return formatter().money(amount.minor, amount.exponent, amount.currency);
    };
    const auto moment = [](std::int64_t us) {
        return us == 0 ? u"–"_s : formatter().date(us) + u' ' + formatter().shortTime(us);
    };
    m_head->setFace({disputeState(dispute),
                     {},
                     tr("Dispute of invoice %1").arg(dispute.invoice),
                     dispute.merchant + u" · "_s + dispute.provider,
                     dispute.amount});
    QString advice = disputeAdvice(dispute, session()->serverNowUs());
    if (dispute.caseId != 0)
        advice += u' ' + tr("The ledger does not match the provider yet. Post the difference from its case.");
    if (dispute.isOfExtraCharge)
        advice += u' ' + tr("It concerns an extra charge, so the merchant does not see it.");
    m_advice->setText(advice);
    QVector<Fact> facts{{tr("Evidence due"), moment(dispute.evidenceDueUs)},
                        {tr("Reason"), dispute.reason.isEmpty() ? u"–"_s : disputeReason(dispute.reason)},
                        {tr("Withdrawn"), money(dispute.withdrawn)},
                        {tr("Fee"), money(dispute.fee)},
                        {tr("Account"), QString::number(dispute.accountId)},
                        {tr("Reference"), dispute.reference.isEmpty() ? u"–"_s : dispute.reference},
                        {tr("Reported by"), dispute.source == u"event"_s  ? tr("Provider event")
                                            : dispute.source == u"line"_s ? tr("Settlement file")
                                                                          : tr("Operator")},
                        {tr("Opened"), moment(dispute.openedUs)}};
    if (dispute.closedUs != 0)
        facts << Fact{tr("Closed"), moment(dispute.closedUs)};
    m_facts->setFacts(facts);
    m_acts->button(u"provider"_s)->setToolTip(dispute.url.toHtmlEscaped());
    showActs();
}

void DisputeDetail::showActs()
{
    if (!m_record)
        return;
    QString obstacle = whyNot(session()->facts().role, u"operations"_s);
    if (obstacle.isEmpty() && !session()->state().reads())
        obstacle = tr("Not connected. Actions are unavailable.");
    if (obstacle.isEmpty() && m_record->isAsked)
        obstacle = tr("A request is already pending approval.");
    const bool canChange = m_record->status != u"voided"_s;
    m_acts->setOffered(u"provider"_s, !m_record->url.isEmpty());
    m_acts->setOffered(u"case"_s, m_record->caseId != 0);
    m_acts->setOffered(u"update"_s, canChange);
    m_acts->setAllowed(u"update"_s, obstacle.isEmpty());
    m_acts->setReason(canChange ? obstacle : QString());
}

void DisputeDetail::act(const QString& id)
{
    if (!m_record)
        return;
    const DisputeRecord& dispute = *m_record;
    if (id == u"provider"_s) {
        if (!QDesktopServices::openUrl(QUrl(dispute.url))) {
            QGuiApplication::clipboard()->setText(dispute.url);
            QToolTip::showText(QCursor::pos(), tr("No browser is available, so the link was copied."), this);
        }
    } else if (id == u"payment"_s) {
        Q_EMIT recordWanted(u"payments"_s, dispute.operationId);
    } else if (id == u"case"_s) {
        Q_EMIT recordWanted(u"reconciliation"_s, u"case/%1"_s.arg(dispute.caseId));
    } else {
        const actions::RequestSubject payment{dispute.operationId, dispute.invoice, dispute.merchant, dispute.provider,
                                              dispute.amount};
        auto* dialog = new actions::RequestDialog(session(), u"record_dispute"_s,
                                                  actions::disputeSubject(payment, dispute.id), this);
        connect(dialog, &actions::RequestDialog::requested, this, &DisputeDetail::refresh);
        dialog->open();
    }
}

void DisputeDetail::retranslate()
{
    m_acts->button(u"provider"_s)->setText(tr("Open at provider"));
    m_acts->button(u"update"_s)->setText(tr("Update…"));
    m_acts->button(u"payment"_s)->setText(tr("Open payment"));
    m_acts->button(u"case"_s)->setText(tr("Open case"));
    showRecord();
    if (recordId().isEmpty())
        showNotice(tr("No dispute selected."), tr("Select one in the list."));
}

} // namespace tekil::ui::disputes

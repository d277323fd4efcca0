#include "ui/records/messages/message_detail.h"

#include "sql_console.h"
#include "ui/records/actions/reason_dialog.h"
#include "ui/records/messages/message_dialogs.h"
#include "ui/records/transfers/record_link.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QBoxLayout>
#include <QPlainTextEdit>
#include <QUuid>

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

bool isOfWithdrawal(const Message& message)
{
    return message.type.startsWith(u"withdrawal."_s);
}

QString ownerLink(const Message& message)
{
    return isOfWithdrawal(message) ? transfers::withdrawalLink(message.operationId) : message.operationId;
}

QString explanationOf(const Message& message)
{
    const bool isWebhook = message.stage == u"webhook"_s, isQueued = message.stage == u"queue"_s;
    if (message.isParked && isWebhook)
        return MessageDetail::tr(
            "The endpoint did not accept this webhook. Later webhooks of this payment or withdrawal wait until "
            "you retry or discard it.");
    if (message.isParked && isQueued)
        return MessageDetail::tr("The worker rejected this message. It stays here until you retry or discard it.");
    if (message.isParked)
        return MessageDetail::tr(
            "The relay could not send this message. Later messages of this payment or withdrawal wait until "
            "you retry or discard it.");
    if (message.isBlocked)
        return MessageDetail::tr(
            "An earlier message of this payment or withdrawal must be delivered or discarded first.");
    if (isWebhook)
        return MessageDetail::tr("This webhook is waiting for the merchant's endpoint to accept it.");
    return isQueued ? MessageDetail::tr("This message is waiting for a worker.")
                    : MessageDetail::tr("This message is waiting for the relay to hand it to the broker.");
}

} // namespace

MessageDetail::MessageDetail(Session* session)
    : RecordInspector(session), m_result(new MessageBand(MessageBand::Kind::Quiet)),
      m_explanation(new Label({}, Face::Body)), m_errorTitle(new Label(tr("Last error"), Face::Body, QFont::Bold)),
      m_error(new Label({}, Face::Second)), m_payloadTitle(new Label(tr("Payload"), Face::Body, QFont::Bold)),
      m_payloadNote(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_facts(new FactsList),
      m_payload(actions::linesField(10))
{
    m_payload->setReadOnly(true);
    m_payload->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_payload->setFont(faceFont(Face::Mono));
    m_payload->setWordWrapMode(QTextOption::WrapAnywhere);
    m_error->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // a long word must not widen the pane
    arrange(stacked({m_explanation, m_notes, m_facts, m_errorTitle, m_error, m_payloadTitle, m_payloadNote, m_payload}),
            {{u"retry"_s, {}}, {u"discard"_s, {}}, {u"payment"_s, {}}});
    body()->insertWidget(body()->indexOf(acts()), m_result);
    m_result->hide();
    connect(session, &Session::stateChanged, this, &MessageDetail::showActions);
    m_payload->setAccessibleName(tr("Payload"));
    present();
}

void MessageDetail::setParked(const QStringList& ids)
{
    if (!ids.contains(recordId()))
        m_result->hide();
    m_parked = ids;
    showActions();
}

void MessageDetail::showActions()
{
    if (!m_record)
        return;
    const Message& message = m_record->message;
    const auto count = static_cast<int>(m_parked.size());
    const bool isParked = count > 0 && message.isParked && !m_isGone;
    acts()->button(u"retry"_s)->setText(count > 1 ? tr("Resend %n messages", nullptr, count) : tr("Resend"));
    acts()->button(u"discard"_s)->setText(tr("Discard…"));
    for (const QString& id : {u"retry"_s, u"discard"_s}) {
        acts()->setOffered(id, isParked);
        acts()->setObstacle(id, obstacle(false));
    }
    acts()->button(u"payment"_s)->setText(transfers::openLinkText(ownerLink(message)));
    acts()->setObstacle(u"payment"_s,
                        message.merchant.isEmpty() ? tr("This message belongs to no known payment.") : QString());
    acts()->fold(isParked ? QStringList{u"retry"_s, u"discard"_s} : QStringList{u"payment"_s}, isParked);
}

void MessageDetail::act(const QString& id)
{
    if (id == u"retry")
        return run(MessageAction::Retry, m_parked);
    if (id == u"payment" && m_record)
        return Q_EMIT recordWanted(u"record"_s, ownerLink(m_record->message));
    if (id != u"discard")
        return;
    auto* dialog = new DiscardDialog(this, m_parked.size());
    connect(dialog, &DiscardDialog::confirmed, this,
            [this, ids = m_parked](const QString& reason) { run(MessageAction::Discard, ids, reason); });
    dialog->open();
}

void MessageDetail::run(MessageAction action, const QStringList& ids, const QString& reason)
{
    session()->acts().submit(messageAct(action, ids, reason), this, [this, action](const ActState& state) {
        if (!state.isOver() || state.maySendAgain())
            return;
        const ActMessage result = resultOf(action, state);
        m_result->showResult(result.kind, result.sentence, result.whatToDo);
        refresh();
    });
}

QVector<Query> MessageDetail::queries() const
{
    const QString messageId = recordId().section(u':', 1);
    const QUuid payment = QUuid::fromString(messageId.left(36)); // the nil UUID if the id has another form
    return {statement(sql::console::messages::record, {{u":stage"_s, recordId().section(u':', 0, 0)},
                                                       {u":message_id"_s, messageId},
                                                       {u":operation_id"_s, payment.toString(QUuid::WithoutBraces)}})};
}

void MessageDetail::received(const Answer& answer)
{
    m_notes->read(u"message"_s, recordId());
    std::optional<Record> record;
    const bool isGone = answer.rows.front().isEmpty();
    if (!isGone) {
        const Row& row = answer.rows.front().front();
        const Message message = messageFrom(row);
        record = {.message = message,
                  .retryUntilUs = row.int64Or("retry_until_us", 0),
                  .payload = row.isNull("payload") ? std::nullopt : std::optional(row.text("payload")),
                  .payloadBytes = row.int64("payload_bytes"),
                  .endpoint = row.text("endpoint"),
                  .isDue = message.nextUs <= session()->serverNowUs()};
    } else if (m_record && m_record->message.id == recordId()) {
        record = m_record; // keeps the link to the payment, whose timeline has the outcome
    }
    // Rebuilding an unchanged record would clear the operator's text selection.
    if (record && record == m_record && isGone == m_isGone)
        return showBody();
    m_record = std::move(record);
    m_isGone = isGone;
    present();
}

void MessageDetail::showRecord(const Record& record)
{
    const Message& message = record.message;
    const StateWord state = m_isGone ? StateWord{Shape::NotCurrent, tr("No longer listed"), {}} : stateOf(message);
    head()->setHead({state, stageText(message.stage),
                     message.type.isEmpty() ? tr("Unrecognized message") : message.type,
                     message.messageId().simplified(), std::nullopt});
    m_explanation->setText(m_isGone ? tr("This message has been delivered or discarded.") : explanationOf(message));
    m_error->setText(message.lastError);
    for (Label* label : {m_errorTitle, m_error})
        label->setVisible(!message.lastError.isEmpty());
    showFacts(record);
    showPayload(record);
    showActions();
    showBody();
}

void MessageDetail::showFacts(const Record& record)
{
    const Message& message = record.message;
    const std::int64_t nowUs = session()->serverNowUs();
    QVector<Fact> facts;
    if (!message.merchant.isEmpty())
        facts << Fact{tr("Merchant"), message.merchant}
              << Fact{isOfWithdrawal(message) ? tr("Reference") : tr("Invoice"), message.invoice};
    if (!record.endpoint.isEmpty())
        facts << Fact{tr("Endpoint"), record.endpoint, false, true};
    facts << Fact{tr("Created"), formatter().full(message.createdUs)};
    if (!m_isGone) {
        facts << Fact{tr("Attempts"), formatter().count(message.attempts)};
        facts << (message.isParked ? Fact{tr("Parked at"), momentText(message.nextUs, nowUs), true}
                                   : Fact{tr("Next attempt"), nextAttemptText(message, nowUs), true});
        if (!message.isParked && record.retryUntilUs > 0)
            facts << Fact{tr("Retried until"), momentText(record.retryUntilUs, nowUs)};
    }
    m_facts->setFacts(facts);
}

void MessageDetail::showPayload(const Record& record)
{
    const QString text = record.payload.value_or(QString());
    if (m_payload->toPlainText() != text)
        m_payload->setPlainText(text);
    m_payload->setVisible(record.payload.has_value());
    QString note;
    if (!record.payload)
        note = tr("Your role may not see payloads, because they can contain customer data.");
    else if (const qsizetype shown = text.toUtf8().size(); shown < record.payloadBytes)
        note = tr("Showing the first %1 of %2 bytes.")
                   .arg(formatter().count(shown), formatter().count(record.payloadBytes));
    m_payloadNote->setText(note);
    m_payloadNote->setVisible(!note.isEmpty());
}

void MessageDetail::present()
{
    if (m_record)
        showRecord(*m_record);
    else if (m_isGone)
        showNotice(tr("This message has been delivered or discarded."), tr("Select a message in the list."));
    else
        showNotice(tr("No message selected."), tr("Select a message in the list."));
}

} // namespace tekil::ui::messages

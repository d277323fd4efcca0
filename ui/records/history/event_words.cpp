#include "ui/records/history/event_words.h"

#include "core/base/currency.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/revision_text.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/payments/stage_words.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"
#include "ui/toolkit/widgets/text/refusal_text.h"

#include <QCoreApplication>
#include <QDateTime>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;
using namespace payments;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(PaymentWords)
};

QString answerSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QString proof = event.facts.value(u"proof"_s).toString();
    const QString code = event.facts.value(u"code"_s).toString();
    if (proof == u"captured"_s)
        return Words::tr("Charged by %1", "the provider's name").arg(record.provider);
    if (proof == u"authorized"_s || proof == u"awaiting"_s || proof == u"lapsed"_s)
        return Words::tr("Response from %1", "the provider's name").arg(record.provider);
    if (proof == u"declined"_s)
        return Words::tr("Declined by %1", "the provider's name").arg(record.provider);
    const QString why = codeSentence(code);
    return why.isEmpty() ? Words::tr("%1 responded without an outcome", "the provider's name").arg(record.provider)
                         : why;
}

QString engineOr(const KeyEvent& event, const QString& otherwise)
{
    return event.engine.isEmpty() ? otherwise : event.engine;
}

QString refundSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QJsonObject& facts = event.facts;
    if (facts.value(u"step"_s).toString() == u"attempt"_s)
        return Words::tr("Refund sent to %1, attempt %2").arg(record.provider).arg(facts.value(u"attempt"_s).toInt());
    const QString state = facts.value(u"status"_s).toString();
    const std::optional<PaymentState> known = paymentStateFromName(state.toStdString());
    const QString word = known ? wordOf(shapeOf(*known)) : state;
    if (!facts.contains(u"amountMinor"_s))
        return Words::tr("Refund still %1", "a state").arg(word);
    const std::int64_t minor = facts.value(u"amountMinor"_s).toInteger();
    if (facts.contains(u"chargeReference"_s) && facts.value(u"step"_s) != u"reversed"_s)
        return Words::tr("Refund of the extra charge of %1: %2", "money, a state")
            .arg(formatter().money(minor, record.exponent, record.currency), word);
    if (facts.value(u"step"_s) == u"reversed"_s)
        return Words::tr("Refund of %1 failed at the provider and was reversed")
            .arg(formatter().money(minor, record.exponent, record.currency));
    if (facts.value(u"step"_s) == u"booked"_s)
        return Words::tr("Refund of %1, made at the provider, was posted")
            .arg(formatter().money(minor, record.exponent, record.currency));
    return Words::tr("Refund of %1: %2", "money, a state")
        .arg(formatter().money(minor, record.exponent, record.currency), word);
}

// What it led to follows as its own change of state; a reason why nothing came of it is said with it.
QString eventSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QString told = Words::tr("Event received from %1", "the provider's name").arg(record.provider);
    const QString why = codeSentence(event.facts.value(u"outcome"_s).toString());
    return why.isEmpty() ? told : Words::tr("%1 (%2)", "what happened, why nothing came of it").arg(told, why);
}

// The line itself, and what it led to, follow as a change of state or a case.
QString settlementSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QString verdict = event.facts.value(u"verdict"_s).toString();
    if (verdict == u"charged"_s)
        return Words::tr("A settlement file from %1 confirms the charge", "the provider's name").arg(record.provider);
    if (verdict == u"not_charged"_s || verdict == u"missing_charge"_s)
        return Words::tr("Missing from the complete settlement files of %1", "the provider's name")
            .arg(record.provider);
    if (cases::knownCases().contains(verdict) && verdict != u"missing_refund"_s)
        return Words::tr("Settlement file from %1: %2", "a provider, a case type")
            .arg(record.provider, cases::caseWords(verdict).name);
    if (verdict == u"missing_refund"_s)
        return Words::tr("A refund is missing from the complete settlement files of %1", "the provider's name")
            .arg(record.provider);
    return Words::tr("Listed in a settlement file from %1", "the provider's name").arg(record.provider);
}

QString resolvedSentence(const PaymentRecord& record, const KeyEvent& event)
{
    if (event.facts.value(u"cause"_s).toString() == u"settlement"_s)
        return Words::tr("Not charged, according to the settlement files of %1", "the provider's name")
            .arg(record.provider);
    if (event.facts.value(u"resolution"_s).toString() == u"authorized"_s)
        return Words::tr("Marked as authorized, with maker-checker approval");
    if (event.facts.value(u"resolution"_s).toString() != u"charged"_s)
        return Words::tr("Marked as not charged, with maker-checker approval");
    const std::int64_t minor = event.facts.value(u"chargedMinor"_s).toInteger(record.cost.chargedMinor);
    return Words::tr("%1 marked as charged, with maker-checker approval")
        .arg(formatter().money(minor, record.exponent, record.currency));
}

QString webhookSentence(const QJsonObject& facts)
{
    const QString type = facts.value(u"type"_s).toString(), outcome = facts.value(u"outcome"_s).toString();
    const int attempt = facts.value(u"attempt"_s).toInt();
    if (outcome == u"delivered"_s)
        return attempt > 1 ? Words::tr("Webhook %1 delivered, attempt %2").arg(type, QString::number(attempt))
                           : Words::tr("Webhook %1 delivered").arg(type);
    return (outcome == u"parked"_s ? Words::tr("Webhook %1 parked after attempt %2")
                                   : Words::tr("Webhook %1 failed, attempt %2"))
        .arg(type, QString::number(attempt));
}

// Why an attempt failed, and when the next one is due.
QString webhookDetails(const KeyEvent& event)
{
    if (event.facts.value(u"outcome"_s) == u"delivered"_s)
        return {};
    const int status = event.facts.value(u"httpStatus"_s).toInt();
    QStringList parts{status > 0 ? u"HTTP %1"_s.arg(status) : event.facts.value(u"error"_s).toString()};
    const QDateTime next = QDateTime::fromString(event.facts.value(u"nextAt"_s).toString(), Qt::ISODateWithMs);
    if (next.isValid())
        parts << Words::tr("next attempt at %1").arg(momentText(next.toMSecsSinceEpoch() * 1'000, event.atUs));
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString actSentence(const KeyEvent& event)
{
    const QString act = event.facts.value(u"act"_s).toString(), by = event.facts.value(u"by"_s).toString();
    const QString code = event.facts[u"kind"].toString(), operation = event.facts[u"operation"].toString();
    const QString kind = operation.isEmpty() ? actions::kindWord(code)
                                             : actions::actionKind(code).text({.operation = operation}).name;
    if (act == u"request"_s)
        return Words::tr("%1 requested: %2", "a person, an act").arg(by, kind);
    if (act == u"approve"_s)
        return Words::tr("%1 approved: %2", "a person, an act").arg(by, kind);
    if (act == u"reject"_s)
        return Words::tr("%1 rejected: %2", "a person, an act").arg(by, kind);
    if (act == u"send_back"_s)
        return Words::tr("%1 sent back: %2", "a person, an act").arg(by, kind);
    if (act == u"withdraw"_s)
        return Words::tr("%1 withdrew: %2", "a person, an act").arg(by, kind);
    const QString heir = event.facts.value(u"to"_s).toString();
    if (act == u"hand_over"_s)
        return heir.isEmpty() ? Words::tr("Unassigned by %1", "a person").arg(by)
                              : Words::tr("Reassigned by %1 to %2", "persons").arg(by, heir);
    if (act == u"take"_s)
        return Words::tr("Assigned to %1", "a person").arg(by);
    if (act == u"ask_now"_s)
        return Words::tr("%1 requested a status inquiry", "a person").arg(by);
    const QString type = event.facts.value(u"type"_s).toString(u"–"_s);
    const bool isWebhook = event.facts.value(u"stage"_s) == u"webhook"_s;
    if (act == u"retry_message"_s)
        return (isWebhook ? Words::tr("%1 retried webhook %2") : Words::tr("%1 retried message %2")).arg(by, type);
    if (act == u"discard_message"_s)
        return (isWebhook ? Words::tr("%1 discarded webhook %2") : Words::tr("%1 discarded message %2")).arg(by, type);
    return Words::tr("Action by %1", "a person").arg(by);
}

QString lineSentence(const QJsonObject& facts)
{
    const QString line = formatter().count(facts.value(u"physicalLine"_s).toInteger());
    if (!facts.value(u"isMatched"_s).toBool())
        return Words::tr("Listed in settlement line %1").arg(line);
    return (facts.contains(u"refundId"_s) ? Words::tr("Settlement line %1 matches the refund")
                                          : Words::tr("Settlement line %1 matches"))
        .arg(line);
}

QString disputeSentence(const QJsonObject& facts)
{
    const QString step = facts.value(u"step"_s).toString();
    const QString money = actions::moneyIn(facts);
    if (step == u"opened"_s)
        return Words::tr("Dispute of %1 opened").arg(money);
    if (step == u"taken"_s)
        return Words::tr("Chargeback of %1 posted").arg(money);
    if (step == u"returned"_s)
        return Words::tr("Chargeback of %1 reversed").arg(money);
    if (step == u"fee"_s)
        return Words::tr("Dispute fee of %1 posted").arg(money);
    if (step == u"fee_returned"_s)
        return Words::tr("Dispute fee of %1 reversed").arg(money);
    return step == u"won"_s    ? Words::tr("Dispute closed in the merchant's favor")
           : step == u"lost"_s ? Words::tr("Dispute lost")
                               : Words::tr("Dispute voided");
}

// A request of the merchant, and what Tekil decided by itself.
QString requestSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QString &kind = event.kind, code = event.facts.value(u"code"_s).toString();
    if (kind == u"claimed"_s)
        return event.facts.contains(u"of"_s) ? Words::tr("Request received")
                                             : Words::tr("Request received by %1", "an engine's name")
                                                   .arg(engineOr(event, Words::tr("an engine")));
    if (kind == u"accepted"_s)
        return (record.isByToken() && record.stages ? Words::tr("Accepted, %1 not charged yet")
                : record.isByToken()                ? Words::tr("Accepted, %1 to be charged to the token")
                                                    : Words::tr("Accepted, %1 reserved"))
            .arg(formatter().money(record.amountMinor, record.exponent, record.currency));
    if (kind == u"declined"_s)
        return Words::tr("Declined: %1").arg(failureSentence(code));
    if (kind == u"duplicate"_s)
        return Words::tr("Retried while in progress, returned 409");
    if (kind == u"mismatch"_s)
        return Words::tr("Idempotency key reused for a different request, returned 422");
    if (kind == u"replay"_s)
        return Words::tr("Retried, returned the stored response");
    if (kind == u"refused"_s)
        return code != u"duplicate-operation"_s ? Words::tr("Rejected: %1").arg(reasonWords(code))
               : record.invoice.isEmpty()       ? Words::tr("Its invoice or reference was already used, returned 409")
               : event.key == record.key        ? Words::tr("The invoice already had a payment, returned 409")
                                                : Words::tr("Same invoice sent with another key, returned 409");
    if (kind == u"refusal"_s)
        return Words::tr("Refused, returned %1: %2", "an HTTP status, a cause")
            .arg(event.facts.value(u"httpStatus"_s).toInt())
            .arg(refusalCause(event.facts.value(u"cause"_s).toString()));
    if (kind == u"invoice_payment"_s)
        return Words::tr("Other payment of this invoice: %1")
            .arg(statusWord(event.facts.value(u"status"_s).toString()).word);
    return {};
}

// A call to the provider, or something that the provider reported.
QString providerSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QString& kind = event.kind;
    if (kind == u"attempt"_s)
        return Words::tr("Sent to %1, attempt %2").arg(record.provider).arg(event.facts.value(u"attempt"_s).toInt());
    if (kind == u"not_sent"_s) {
        const QString obstacle = obstacleText(event.facts.value(u"code"_s).toString());
        return !obstacle.isEmpty()                     ? obstacle
               : event.facts.contains(u"httpStatus"_s) ? Words::tr("The provider did not execute the request")
                                                       : Words::tr("Not sent: no connection to the provider");
    }
    if (kind == u"answer"_s)
        return answerSentence(record, event);
    if (kind == u"no_answer"_s) {
        const Attempt* attempt = attemptOf(record, event);
        return attempt && attempt->why == u"connection_closed"_s ? Words::tr("Provider closed the connection")
                                                                 : Words::tr("No response");
    }
    if (kind == u"inquiry"_s)
        return Words::tr("Status inquiry to %1", "the provider's name").arg(record.provider);
    if (kind == u"event"_s)
        return eventSentence(record, event);
    if (kind == u"settlement"_s)
        return settlementSentence(record, event);
    if (kind == u"line"_s)
        return lineSentence(event.facts);
    if (kind == u"dispute"_s)
        return disputeSentence(event.facts);
    return kind == u"report"_s ? reportEventText(event.facts, record.provider) : QString();
}

// The queue, leases and recovery.
QString engineSentence(const KeyEvent& event)
{
    const QString& kind = event.kind;
    if (kind == u"queued"_s)
        return Words::tr("Queued for a worker");
    if (kind == u"dequeued"_s)
        return Words::tr("Taken from the queue by %1").arg(engineOr(event, Words::tr("an engine")));
    if (kind == u"takeover"_s)
        return Words::tr("%1 took over", "an engine's name").arg(engineOr(event, Words::tr("Another engine")));
    if (kind == u"lease_lost"_s)
        return Words::tr("%1 lost its lease to another engine").arg(engineOr(event, Words::tr("An engine")));
    if (kind == u"released"_s)
        return Words::tr("%1 released it before sending", "an engine's name")
            .arg(engineOr(event, Words::tr("An engine")));
    if (kind == u"omitted"_s)
        return Words::tr("%n further events are not shown", nullptr, event.facts.value(u"events"_s).toInt());
    return kind == u"restored"_s ? Words::tr("Recreated after database data loss") : QString();
}

// Other kinds of operation, operators and webhooks. An unknown kind of event is named as it is stored.
QString laterSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QString& kind = event.kind;
    if (kind == u"refund"_s)
        return refundSentence(record, event);
    if (kind == u"step"_s)
        return stepSentence(record, event.facts);
    if (kind == u"transfer"_s)
        return transfers::transferEventText(event.facts);
    if (kind == u"withdrawal"_s)
        return transfers::withdrawalEventText(event.facts, record.provider);
    if (kind == u"correction"_s)
        return correctionEventText(event.facts);
    if (kind == u"resolved"_s)
        return resolvedSentence(record, event);
    if (kind == u"operator_act"_s)
        return actSentence(event);
    return kind == u"webhook"_s ? webhookSentence(event.facts) : kind;
}

} // namespace

QString roundedDuration(std::int64_t us)
{
    return us < 1'000'000 ? formatter().duration(us) : formatter().age(us + 500'000);
}

const Attempt* attemptOf(const PaymentRecord& record, const KeyEvent& event)
{
    // Webhooks number their own attempts, and so do the refunds of a payment.
    if (event.kind == u"webhook"_s || (record.isPayment() && event.facts.contains(u"refundId"_s)))
        return nullptr;
    const int number = event.facts.value(u"attempt"_s).toInt();
    const QString stepId = event.facts.value(u"stepId"_s).toString(record.operationId);
    const auto found = std::ranges::find_if(record.attempts, [&](const Attempt& attempt) {
        return attempt.number == number && attempt.operationId == stepId;
    });
    return found == record.attempts.end() ? nullptr : &*found;
}

bool isEarlierUse(const PaymentRecord& record, const KeyEvent& event)
{
    return (event.key.isEmpty() || event.key == record.key) && !record.operationId.isEmpty()
           && !event.operationId.isEmpty() && event.operationId != record.operationId;
}

QString eventText(const PaymentRecord& record, const KeyEvent& event)
{
    QString text = requestSentence(record, event) + providerSentence(record, event) + engineSentence(event);
    if (text.isEmpty())
        text = laterSentence(record, event);
    if (isEarlierUse(record, event))
        text = Words::tr("Earlier use of this key: %1").arg(text);
    if (const QString of = event.facts.value(u"of"_s).toString(); !of.isEmpty() && of != record.kind)
        text = (of == u"refund"_s ? Words::tr("Refund") : stepName(of)) + u" · "_s + text;
    return text;
}

QString eventDetails(const PaymentRecord& record, const KeyEvent& event)
{
    static const QStringList requests{u"claimed"_s, u"replay"_s,  u"duplicate"_s,      u"mismatch"_s,
                                      u"refused"_s, u"refusal"_s, u"invoice_payment"_s};
    const QJsonObject& facts = event.facts;
    if (event.kind == u"webhook"_s)
        return webhookDetails(event);
    if (facts.value(u"act"_s) == u"discard_message"_s)
        return facts.value(u"reason"_s).toString();
    QStringList parts;
    if (requests.contains(event.kind)) {
        parts << Words::tr("Key %1").arg(event.key.isEmpty() ? record.key : event.key);
        if (record.merchant.isEmpty())
            parts << (event.merchant.isEmpty() ? Words::tr("not authenticated") : event.merchant);
        if (const int status = facts.value(u"responseStatus"_s).toInt(); status > 0)
            parts << Words::tr("stored response %1", "an HTTP status").arg(status);
        parts << facts.value(u"detail"_s).toString();
    } else {
        if (facts.contains(u"physicalLine"_s))
            parts << Words::tr("%1, line %2", "a file's name")
                         .arg(facts.value(u"file"_s).toString(),
                              formatter().count(facts.value(u"physicalLine"_s).toInteger()));
        if (facts.contains(u"httpStatus"_s))
            parts << u"HTTP %1"_s.arg(facts.value(u"httpStatus"_s).toInt());
        const auto currency = Currency::fromCode(facts.value(u"currency"_s).toString(record.currency).toStdString());
        if (facts.value(u"amountMinor"_s).isDouble() && event.kind != u"refund"_s && currency)
            parts << formatter().money(facts.value(u"amountMinor"_s).toInteger(), currency->exponent(),
                                       facts.value(u"currency"_s).toString(record.currency));
        if (facts.contains(u"providerReference"_s))
            parts << Words::tr("reference %1").arg(facts.value(u"providerReference"_s).toString());
        if (event.kind == u"refund"_s)
            parts << codeSentence(facts.value(u"code"_s).toString());
    }
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

} // namespace tekil::ui::history

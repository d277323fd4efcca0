#include "ui/records/payments/payment_timeline.h"

#include "core/base/currency.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/revision_text.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/payments/stage_words.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/text/moment.h"
#include "ui/widgets/text/refusal_text.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(PaymentWords)
};

const Attempt* attemptIn(const PaymentRecord& record, const QJsonObject& facts)
{
    const int number = facts.value(u"attempt"_s).toInt();
    for (const Attempt& attempt : record.attempts)
        if (attempt.number == number && attempt.step.isEmpty())
            return &attempt;
    return nullptr;
}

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

QString times(const KeyEvent& event)
{
    const int many = event.facts.value(u"times"_s).toInt(1);
    return many > 1 ? Words::tr("%1×", "how often").arg(formatter().count(many)) : QString();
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

// What happens to a payment beyond its own way: refunds, what the provider tells by itself, people.
void laterWordsFor(const PaymentRecord& record, const KeyEvent& event, TimelineEvent& out)
{
    if (event.kind == u"refund"_s) {
        out.text = refundSentence(record, event);
        out.group = u"refunds"_s;
    } else if (event.kind == u"step"_s) {
        out.text = stepSentence(record, event.facts);
        if (event.facts.contains(u"attempt"_s)) {
            out.icon = Icon::ArrowRight;
            out.group = u"attempts"_s;
        }
    } else if (event.kind == u"transfer"_s) {
        out.text = transfers::transferEventText(event.facts);
    } else if (event.kind == u"withdrawal"_s) {
        out.text = transfers::withdrawalEventText(event.facts, record.provider);
    } else if (event.kind == u"event"_s) {
        out.text = eventSentence(record, event);
        out.group = u"inquiries"_s;
    } else if (event.kind == u"settlement"_s) {
        out.text = settlementSentence(record, event);
        out.group = u"inquiries"_s;
    } else if (event.kind == u"report"_s) {
        out.text = reportEventText(event.facts, record.provider);
        out.group = u"inquiries"_s;
    } else if (event.kind == u"correction"_s) {
        out.text = correctionEventText(event.facts);
        out.group = u"acts"_s;
    } else if (event.kind == u"resolved"_s) {
        out.text = resolvedSentence(record, event);
        out.group = u"acts"_s;
    } else if (event.kind == u"operator_act"_s) {
        out.text = actSentence(event);
        out.group = u"acts"_s;
        if (event.facts.value(u"act"_s) == u"discard_message"_s)
            out.details = event.facts.value(u"reason"_s).toString();
    } else if (event.kind == u"invoice_payment"_s) {
        out.text = Words::tr("Other payment of this invoice: %1")
                       .arg(statusWord(event.facts.value(u"status"_s).toString()).word);
        out.note = Words::tr("key %1").arg(event.key);
        out.icon = Icon::Payments;
    } else if (event.kind == u"queued"_s) {
        out.text = Words::tr("Queued for a worker");
        out.icon = Icon::Messages;
    } else if (event.kind == u"dequeued"_s) {
        out.text = Words::tr("Taken from the queue by %1").arg(engineOr(event, Words::tr("an engine")));
        out.icon = Icon::Messages;
    } else if (event.kind == u"webhook"_s) {
        out.text = webhookSentence(event.facts);
        out.details = webhookDetails(event);
        out.icon = Icon::Messages;
        out.group = u"webhooks"_s;
    } else {
        out.text = event.kind;
    }
}

TimelineEvent wordsFor(const PaymentRecord& record, const KeyEvent& event)
{
    TimelineEvent out;
    out.atUs = event.atUs;
    const QString& kind = event.kind;
    if (kind == u"claimed"_s) {
        out.text = event.facts.contains(u"of"_s) ? Words::tr("Request received")
                                                 : Words::tr("Request received by %1", "an engine's name")
                                                       .arg(engineOr(event, Words::tr("an engine")));
        out.note = Words::tr("key %1").arg(event.key.isEmpty() ? record.key : event.key);
    } else if (kind == u"accepted"_s) {
        out.text = (record.isByToken() && record.stages ? Words::tr("Accepted, %1 not charged yet")
                    : record.isByToken()                ? Words::tr("Accepted, %1 to be charged to the token")
                                                        : Words::tr("Accepted, %1 reserved"))
                       .arg(formatter().money(record.amountMinor, record.exponent, record.currency));
    } else if (kind == u"declined"_s) {
        out.text = Words::tr("Declined: %1").arg(failureSentence(event.facts.value(u"code"_s).toString()));
    } else if (kind == u"attempt"_s) {
        const int number = event.facts.value(u"attempt"_s).toInt();
        out.text = Words::tr("Sent to %1, attempt %2").arg(record.provider).arg(number);
        out.icon = Icon::ArrowRight;
        out.group = u"attempts"_s;
    } else if (kind == u"not_sent"_s) {
        const QString obstacle = obstacleText(event.facts.value(u"code"_s).toString());
        out.text = !obstacle.isEmpty()                     ? obstacle
                   : event.facts.contains(u"httpStatus"_s) ? Words::tr("The provider did not execute the request")
                                                           : Words::tr("Not sent: no connection to the provider");
        out.group = u"attempts"_s;
    } else if (kind == u"answer"_s) {
        out.text = answerSentence(record, event);
        out.group = u"attempts"_s;
    } else if (kind == u"no_answer"_s) {
        const Attempt* attempt = attemptIn(record, event.facts);
        out.text = attempt && attempt->why == u"connection_closed"_s ? Words::tr("Provider closed the connection")
                                                                     : Words::tr("No response");
        out.group = u"attempts"_s;
    } else if (kind == u"takeover"_s) {
        out.text = Words::tr("%1 took over", "an engine's name").arg(engineOr(event, Words::tr("Another engine")));
    } else if (kind == u"lease_lost"_s) {
        out.text = Words::tr("%1 lost its lease to another engine").arg(engineOr(event, Words::tr("An engine")));
    } else if (kind == u"inquiry"_s) {
        out.text = Words::tr("Status inquiry to %1", "the provider's name").arg(record.provider);
        out.icon = Icon::Question;
        out.group = u"inquiries"_s;
        out.idle = true;
    } else if (kind == u"duplicate"_s) {
        out.text = Words::tr("Retried while in progress, returned 409");
        out.note = times(event);
        out.group = u"repeats"_s;
        out.idle = true;
    } else if (kind == u"mismatch"_s) {
        out.text = Words::tr("Idempotency key reused for a different request, returned 422");
        out.note = times(event);
        out.group = u"repeats"_s;
    } else if (kind == u"replay"_s) {
        out.text = Words::tr("Retried, returned the stored response");
        out.note = times(event);
        out.group = u"repeats"_s;
        out.idle = true;
    } else if (kind == u"refused"_s) {
        const QString code = event.facts.value(u"code"_s).toString();
        out.text = code != u"duplicate-operation"_s ? Words::tr("Rejected: %1").arg(reasonWords(code))
                   : record.invoice.isEmpty() ? Words::tr("Its invoice or reference was already used, returned 409")
                   : event.key == record.key  ? Words::tr("The invoice already had a payment, returned 409")
                                              : Words::tr("Same invoice sent with another key, returned 409");
        out.group = u"repeats"_s;
    } else if (kind == u"refusal"_s) {
        out.text = Words::tr("Refused, returned %1: %2", "an HTTP status, a cause")
                       .arg(event.facts.value(u"httpStatus"_s).toInt())
                       .arg(refusalCause(event.facts.value(u"cause"_s).toString()));
        out.note = times(event);
        out.group = u"repeats"_s;
    } else if (kind == u"released"_s) {
        out.text = Words::tr("%1 released it before sending", "an engine's name")
                       .arg(engineOr(event, Words::tr("An engine")));
    } else if (kind == u"restored"_s) {
        out.text = Words::tr("Recreated after database data loss");
    } else {
        laterWordsFor(record, event, out);
    }
    return out;
}

// What the sentence leaves out: the key and response of a request, or the evidence of an outcome.
QString eventDetails(const PaymentRecord& record, const KeyEvent& event)
{
    static const QStringList requests{u"claimed"_s,  u"replay"_s,  u"duplicate"_s,
                                      u"mismatch"_s, u"refused"_s, u"refusal"_s};
    const QJsonObject& facts = event.facts;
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

QString rawFacts(const KeyEvent& event)
{
    QStringList parts;
    for (auto fact = event.facts.begin(); fact != event.facts.end(); ++fact)
        if (fact.key() != u"times"_s)
            parts << fact.key() + u' ' + fact.value().toVariant().toString();
    return parts.join(u" · "_s);
}

struct EventRun {
    KeyEvent event; // the first one, with "times" counting the whole run
    std::int64_t lastUs = 0;
};

// Folds consecutive retries that got the same response.
QVector<EventRun> foldRetries(const QVector<KeyEvent>& events)
{
    static const QStringList retries{u"duplicate"_s, u"replay"_s, u"mismatch"_s, u"refusal"_s};
    QVector<EventRun> runs;
    for (const KeyEvent& event : events) {
        if (runs.isEmpty() || !retries.contains(event.kind) || runs.last().event.kind != event.kind
            || runs.last().event.operationId != event.operationId || runs.last().event.merchant != event.merchant
            || runs.last().event.facts.value(u"cause"_s) != event.facts.value(u"cause"_s)) {
            runs.append({event, event.atUs});
            continue;
        }
        QJsonObject& facts = runs.last().event.facts;
        facts.insert(u"times"_s, facts.value(u"times"_s).toInt(1) + event.facts.value(u"times"_s).toInt(1));
        runs.last().lastUs = event.atUs;
    }
    return runs;
}

// The event that brought a change of state about is told as that state.
void markStates(const PaymentRecord& record, QVector<TimelineEvent>& events)
{
    for (const StateChange& change : record.changes) {
        const auto cause = std::find_if(events.rbegin(), events.rend(), [&](const TimelineEvent& event) {
            return event.atUs == change.atUs && event.icon == Icon::None;
        });
        const QString word = wordOf(change.to);
        if (cause == events.rend()) {
            TimelineEvent own;
            own.atUs = change.atUs;
            own.text = word;
            own.state = change.to;
            events << own;
            continue;
        }
        cause->text = Words::tr("%1: %2", "what happened: the state it led to").arg(cause->text, word);
        cause->state = change.to;
        cause->idle = false;
    }
    std::stable_sort(events.begin(), events.end(),
                     [](const TimelineEvent& a, const TimelineEvent& b) { return a.atUs < b.atUs; });
}

void addDistances(QVector<TimelineEvent>& events)
{
    for (int i = 1; i < events.size(); ++i)
        if (events.at(i).note.isEmpty())
            events[i].note = u'+' + formatter().duration(events.at(i).atUs - events.at(i - 1).atUs);
}

} // namespace

QVector<TimelineGroup> timelineGroups()
{
    return {{u"attempts"_s, Words::tr("Attempts")}, {u"inquiries"_s, Words::tr("Inquiries")},
            {u"repeats"_s, Words::tr("Retries")},   {u"refunds"_s, Words::tr("Refunds")},
            {u"webhooks"_s, Words::tr("Webhooks")}, {u"acts"_s, Words::tr("Operators")}};
}

QVector<TimelineEvent> timelineOf(const PaymentRecord& record, TimelineKind kind)
{
    QVector<TimelineEvent> events;
    for (const auto& [event, lastUs] : foldRetries(record.events)) {
        TimelineEvent words = wordsFor(record, event);
        const bool isOtherKey = !event.key.isEmpty() && event.key != record.key;
        if (!isOtherKey && !record.operationId.isEmpty() && !event.operationId.isEmpty()
            && event.operationId != record.operationId)
            words.text = Words::tr("Earlier use of this key: %1").arg(words.text);
        if (const QString of = event.facts.value(u"of"_s).toString(); !of.isEmpty() && of != record.kind) {
            words.text = (of == u"refund"_s ? Words::tr("Refund") : stepName(of)) + u" · "_s + words.text;
            words.icon = Icon::Key;
        }
        if (kind != TimelineKind::Summary) {
            QStringList details{kind == TimelineKind::Raw ? rawFacts(event)
                                : words.details.isEmpty() ? eventDetails(record, event)
                                                          : words.details};
            if (lastUs > event.atUs)
                details << Words::tr("Last retry at %1").arg(formatter().inList(lastUs, event.atUs));
            details.removeAll(QString());
            words.details = details.join(u" · "_s);
            words.idle = false;
            if (event.kind == u"claimed"_s)
                words.note.clear();
        }
        // Webhooks, steps and refunds number their own attempts, which are not the charge's.
        const Attempt* attempt = event.kind == u"webhook"_s || event.kind == u"step"_s
                                         || event.facts.contains(u"refundId"_s)
                                     ? nullptr
                                     : attemptIn(record, event.facts);
        if (kind == TimelineKind::Summary && attempt && event.kind != u"attempt"_s && attempt->endedUs > 0)
            words.note = u'+' + formatter().duration(attempt->endedUs - attempt->startedUs);
        events << words;
    }
    markStates(record, events);
    if (kind == TimelineKind::Summary)
        addDistances(events);
    return events;
}

} // namespace tekil::ui::payments

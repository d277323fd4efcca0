// Every code that rows can hold has a sentence; one that is not known is shown as it is written.
#include "ui/records/payments/payment_words.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/payments/refund_status.h"
#include "ui/widgets/text/amount_reading.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/text/moment.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonValue>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(PaymentWords)
};

QString sentence(const QString& code)
{
    if (code == u"no_answer"_s || code == u"timeout"_s)
        return Words::tr("No response after the request was sent");
    if (code == u"unreadable_answer"_s)
        return Words::tr("The provider's response was not valid");
    if (code == u"unknown_status"_s)
        return Words::tr("The provider returned an unrecognized status or code");
    if (code == u"unconfirmed"_s)
        return Words::tr("Created at the provider, but not confirmed");
    if (code == u"canceled"_s)
        return Words::tr("Cancelled at the provider before any charge");
    if (code == u"unauthorized"_s)
        return Words::tr("The provider rejected the credentials");
    if (code == u"rate_limited"_s)
        return Words::tr("The provider's rate limit was exceeded");
    if (code == u"no_provider_reference"_s)
        return Words::tr("The payment has no provider reference to refund");
    if (code == u"amount_not_supported"_s)
        return Words::tr("The provider cannot represent this amount");
    if (code.startsWith(u"refused_"_s))
        return Words::tr("The provider rejected the request: %1").arg(code.section(u'_', 1));
    if (code == u"amount_mismatch"_s)
        return Words::tr("The provider reported a different amount");
    if (code == u"other_operation"_s)
        return Words::tr("The provider's response was for another operation");
    if (code == u"pending"_s)
        return Words::tr("Pending at the provider");
    if (code == u"not_sent"_s)
        return Words::tr("Could not be sent before the deadline");
    if (code == u"send_deadline"_s)
        return Words::tr("The send deadline has passed");
    if (code == u"insufficient_funds"_s)
        return Words::tr("Insufficient funds");
    if (code == u"account_closed"_s)
        return Words::tr("The account is closed");
    if (code == u"declined"_s)
        return Words::tr("Declined by the provider");
    if (code == u"not_charged"_s)
        return Words::tr("Manually marked as not charged");
    if (code == u"provider_refused"_s)
        return Words::tr("The provider rejected the request as invalid");
    if (code == u"not_refunded"_s)
        return Words::tr("The provider did not make the refund");
    if (code == u"posting_failed"_s)
        return Words::tr("The provider's response could not be posted");
    if (code == u"sender_lost"_s)
        return Words::tr("The engine stopped before the response arrived");
    if (code == u"inquiry_failed"_s)
        return Words::tr("The status inquiry failed");
    if (code == u"restored"_s)
        return Words::tr("It may have been sent before the database was restored");
    if (code == u"not_found"_s)
        return Words::tr("Not found at the provider");
    if (code == u"duplicate-operation"_s)
        return Words::tr("this invoice already has a payment");
    return {};
}

QString httpSentence(const QString& code)
{
    if (!code.startsWith(u"http_"_s))
        return {};
    return Words::tr("The provider returned HTTP %1").arg(code.mid(5));
}

QString known(const QString& code)
{
    if (const QString words = sentence(code); !words.isEmpty())
        return words;
    return httpSentence(code);
}

QString moneyOf(const PaymentRecord& record)
{
    return formatter().money(record.amountMinor, record.exponent, record.currency);
}

QString orCode(const QString& code)
{
    const QString words = known(code);
    return words.isEmpty() ? Words::tr("Declined with code %1").arg(code) : words;
}

const Attempt* attemptIn(const PaymentRecord& record, const QJsonObject& facts)
{
    const int number = facts.value(u"attempt"_s).toInt();
    for (const Attempt& attempt : record.attempts)
        if (attempt.number == number)
            return &attempt;
    return nullptr;
}

QString answerSentence(const PaymentRecord& record, const KeyEvent& event)
{
    const QString proof = event.facts.value(u"proof"_s).toString();
    const QString code = event.facts.value(u"code"_s).toString();
    if (proof == u"captured"_s)
        return Words::tr("Charged by %1", "the provider's name").arg(record.provider);
    if (proof == u"declined"_s)
        return Words::tr("Declined by %1", "the provider's name").arg(record.provider);
    const QString why = known(code);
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
    const QString why = known(event.facts.value(u"outcome"_s).toString());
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
    if (event.facts.value(u"resolution"_s).toString() != u"charged"_s)
        return Words::tr("Marked as not charged, with maker-checker approval");
    const std::int64_t minor = event.facts.value(u"chargedMinor"_s).toInteger(record.chargedMinor);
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
    const QString kind = actions::kindWord(event.facts.value(u"kind"_s).toString());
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
    } else if (event.kind == u"event"_s) {
        out.text = eventSentence(record, event);
        out.group = u"inquiries"_s;
    } else if (event.kind == u"settlement"_s) {
        out.text = settlementSentence(record, event);
        out.group = u"inquiries"_s;
    } else if (event.kind == u"resolved"_s) {
        out.text = resolvedSentence(record, event);
        out.group = u"acts"_s;
    } else if (event.kind == u"operator_act"_s) {
        out.text = actSentence(event);
        out.group = u"acts"_s;
        if (event.facts.value(u"act"_s) == u"discard_message"_s)
            out.details = event.facts.value(u"reason"_s).toString();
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
        out.text = Words::tr("Claimed by %1", "an engine's name").arg(engineOr(event, Words::tr("an engine")));
        out.note = Words::tr("key %1").arg(record.key);
    } else if (kind == u"accepted"_s) {
        out.text = (record.isByToken() ? Words::tr("Accepted, %1 to be charged to the token")
                                       : Words::tr("Accepted, %1 reserved"))
                       .arg(moneyOf(record));
    } else if (kind == u"declined"_s) {
        out.text = Words::tr("Declined: %1").arg(orCode(event.facts.value(u"code"_s).toString()));
    } else if (kind == u"attempt"_s) {
        const int number = event.facts.value(u"attempt"_s).toInt();
        out.text = Words::tr("Sent to %1, attempt %2").arg(record.provider).arg(number);
        out.icon = Icon::ArrowRight;
        out.group = u"attempts"_s;
    } else if (kind == u"not_sent"_s) {
        out.text = Words::tr("Not sent: no connection to the provider");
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
        out.text = Words::tr("Rejected: %1").arg(known(event.facts.value(u"code"_s).toString()));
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
    static const QStringList retries{u"duplicate"_s, u"replay"_s, u"mismatch"_s};
    QVector<EventRun> runs;
    for (const KeyEvent& event : events) {
        if (runs.isEmpty() || !retries.contains(event.kind) || runs.last().event.kind != event.kind
            || runs.last().event.operationId != event.operationId) {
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
        const QString word = wordOf(shapeOf(change.to));
        if (cause == events.rend()) {
            TimelineEvent own;
            own.atUs = change.atUs;
            own.text = word;
            own.state = shapeOf(change.to);
            events << own;
            continue;
        }
        cause->text = Words::tr("%1: %2", "what happened: the state it led to").arg(cause->text, word);
        cause->state = shapeOf(change.to);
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

QString sentenceOf(const FilterProblem& problem)
{
    const QString at = Words::tr(" (character %1)").arg(problem.at);
    const QString meant = problem.suggestion.isEmpty() ? QString()
                                                       : Words::tr(" Did you mean %1?").arg(problem.suggestion);
    switch (problem.kind) {
    case FilterProblem::Kind::NotAField: return Words::tr("“%1” is not a field.").arg(problem.word) + meant + at;
    case FilterProblem::Kind::NotAState: return Words::tr("“%1” is not a status.").arg(problem.word) + meant + at;
    case FilterProblem::Kind::NotAnAmount:
        return Words::tr("“%1” is not a valid amount. Use the format %2.")
                   .arg(problem.word, typedAmount(100'050, 2, formatter().language()))
               + meant + at;
    case FilterProblem::Kind::NotADate:
        return Words::tr("“%1” is not a valid date. Use today, yesterday or 2026-03-05.").arg(problem.word) + at;
    case FilterProblem::Kind::NotAnAccount:
        return Words::tr("“%1” is not an account number. Use 101 or 101..199.").arg(problem.word) + at;
    case FilterProblem::Kind::NotAnId: return Words::tr("“%1” is not a complete payment ID.").arg(problem.word) + at;
    case FilterProblem::Kind::Twice: return Words::tr("“%1” repeats an earlier filter term.").arg(problem.word) + at;
    case FilterProblem::Kind::ValueMissing: return Words::tr("“%1:” needs a value.").arg(problem.word) + at;
    case FilterProblem::Kind::QuoteOpen: return Words::tr("A quotation mark is not closed.") + at;
    }
    return {};
}

QString reasonWords(const QString& code)
{
    const QString words = known(code);
    return words.isEmpty() ? Words::tr("The provider's response has no outcome (%1)").arg(code) : words;
}

QString reasonInShort(const QString& code)
{
    if (code == u"no_answer"_s || code == u"timeout"_s)
        return Words::tr("No response");
    if (code == u"unreadable_answer"_s)
        return Words::tr("Invalid response");
    if (code == u"unknown_status"_s)
        return Words::tr("Unrecognized status");
    if (code == u"amount_mismatch"_s)
        return Words::tr("Amount mismatch");
    if (code == u"other_operation"_s)
        return Words::tr("Operation mismatch");
    if (code == u"pending"_s)
        return Words::tr("Pending at provider");
    if (code == u"sender_lost"_s)
        return Words::tr("Engine stopped");
    if (code == u"posting_failed"_s)
        return Words::tr("Posting failed");
    return reasonWords(code);
}

QString whyUnknown(const PaymentRecord& record)
{
    const QString& code = record.unknownReason;
    if ((code == u"no_answer"_s || code == u"timeout"_s) && !record.attempts.isEmpty()) {
        const Attempt& last = record.attempts.back();
        if (last.why == u"connection_closed"_s)
            return Words::tr("Provider closed the connection");
        if (last.endedUs > 0)
            return Words::tr("No response within %1").arg(formatter().duration(last.endedUs - last.startedUs));
    }
    return reasonWords(code);
}

QString failureSentence(const QString& code)
{
    return orCode(code);
}

QString whyFailed(const PaymentRecord& record)
{
    return failureSentence(record.declineCode.isEmpty() ? record.failureCode : record.declineCode);
}

QString attemptOutcome(const Attempt& attempt)
{
    if (attempt.state == u"open"_s)
        return Words::tr("in flight");
    if (attempt.state == u"not_sent"_s)
        return Words::tr("not sent");
    if (attempt.state == u"no_answer"_s)
        return attempt.why == u"connection_closed"_s ? Words::tr("connection closed") : Words::tr("no response");
    return attempt.httpStatus ? Words::tr("returned HTTP %1").arg(*attempt.httpStatus) : Words::tr("response received");
}

namespace {

QString caseSentence(const Case& found)
{
    const QString& kind = found.kind;
    if (kind == u"late_send"_s)
        return Words::tr("sent after its deadline");
    if (kind == u"amount_mismatch"_s)
        return Words::tr("the provider charged a different amount");
    if (kind == u"late_capture"_s)
        return Words::tr("charged by the provider after it had failed");
    if (kind == u"late_decline"_s)
        return Words::tr("declined by the provider after it had completed");
    if (kind == u"cannot_post"_s)
        return Words::tr("the provider's response could not be posted");
    if (kind == u"duplicate_charge"_s)
        return Words::tr("the provider reports a duplicate charge");
    if (kind == u"refund_mismatch"_s)
        return Words::tr("the provider refunded a different amount");
    if (kind == u"refund_contradicted"_s)
        return Words::tr("the provider's refund outcome contradicts the ledger");
    if (kind == u"unexpected_charge"_s)
        return Words::tr("a settlement file lists a charge with no matching payment");
    if (kind == u"unexpected_refund"_s)
        return Words::tr("the provider reports a refund that Tekil did not request");
    if (kind == u"report_contradicted"_s)
        return Words::tr("reported as pending, then not found");
    if (kind == u"chargeback_reversed"_s)
        return Words::tr("a posted chargeback was reversed");
    if (kind == u"chargeback_shortfall"_s)
        return Words::tr("the account could not cover a chargeback");
    if (kind == u"claim_in_doubt"_s)
        return Words::tr("possibly charged before a restore");
    if (kind == u"missing_charge"_s)
        return Words::tr("missing from complete settlement files");
    if (kind == u"missing_refund"_s)
        return Words::tr("a refund is missing from complete settlement files");
    if (kind == u"fee_variance"_s)
        return Words::tr("the provider's fee differs from the agreed fee");
    if (kind == u"charge_found"_s)
        return Words::tr("listed in a settlement file after it was written off");
    if (kind == u"chargeback"_s)
        return Words::tr("the customer's bank issued a chargeback");
    if (kind == u"corrected_line"_s)
        return Words::tr("a settlement file changes a line that was already imported");
    if (kind == u"payout_short"_s)
        return Words::tr("the payout was underpaid");
    if (kind == u"payout_over"_s)
        return Words::tr("the payout was overpaid");
    if (kind == u"payout_not_arrived"_s)
        return Words::tr("a payout has not reached the bank account");
    if (kind == u"commits_lost"_s)
        return Words::tr("the database lost committed transactions");
    return kind;
}

} // namespace

QString sourceText(const PaymentRecord& record)
{
    return record.source == u"token"_s    ? Words::tr("token")
           : record.source == u"top_up"_s ? Words::tr("token, to top up account %1").arg(record.collectionAccountId)
           : record.source == u"wallet"_s ? Words::tr("wallet %1").arg(record.accountId)
                                          : Words::tr("account %1").arg(record.accountId);
}

QVector<Fact> factsOf(const PaymentRecord& record, std::int64_t nowUs)
{
    QVector<Fact> facts;
    for (const Case& found : record.cases)
        if (found.isOpen)
            facts << Fact{Words::tr("Case"), caseSentence(found), true};
    if (record.state == PaymentState::Unknown) {
        facts << Fact{Words::tr("Cause"), whyUnknown(record), true};
        facts += standingFactsOf(record, nowUs);
        facts << Fact{Words::tr("Funds"), record.isByToken() ? Words::tr("not credited until the outcome is known")
                                                             : Words::tr("reserved until the outcome is known")};
        facts << Fact{Words::tr("Resolved by"),
                      Words::tr("provider response, settlement file or maker-checker approval")};
    }
    if (record.state == PaymentState::Failed) {
        facts << Fact{Words::tr("Failure reason"), whyFailed(record), true};
        if (!record.declineCode.isEmpty())
            facts << Fact{Words::tr("Decline code"), record.declineCode, false, true};
    }
    if (record.refundedMinor > 0)
        facts << Fact{Words::tr("Refunded"), formatter().money(record.refundedMinor, record.exponent, record.currency),
                      true};
    if (record.source != u"account"_s)
        facts << Fact{Words::tr("Paid with"), sourceText(record)};
    facts << Fact{Words::tr("Provider"), record.provider};
    if (!record.providerReference.isEmpty())
        facts << Fact{Words::tr("Reference"), record.providerReference, false, true};
    facts << Fact{Words::tr("Idempotency key"), record.key, false, true};
    facts << Fact{Words::tr("Accounts"),
                  Words::tr("from %1 to %2").arg(record.accountId).arg(record.collectionAccountId)};
    if (record.completedUs > 0)
        facts << Fact{Words::tr("Finished"), formatter().full(record.completedUs)};
    return facts;
}

QVector<Fact> requestFactsOf(const PaymentRecord& record)
{
    const auto orDash = [](const QString& text) { return text.isEmpty() ? u"–"_s : text; };
    QVector<Fact> facts{
        {Words::tr("Idempotency key"), record.key, false, true},
        {Words::tr("Merchant"), record.merchant},
        {Words::tr("Invoice"), record.invoice, true},
        {Words::tr("Amount"), moneyOf(record), true},
        record.isByToken() ? Fact{Words::tr("Paid with"), sourceText(record)}
                           : Fact{Words::tr("Account"), QString::number(record.accountId)},
        {Words::tr("Type"), record.type},
        {Words::tr("Customer"), orDash(record.customer)},
        {Words::tr("Description"), orDash(record.description)},
        {Words::tr("First received"), formatter().full(record.createdUs)},
    };
    if (!record.stored) {
        facts << Fact{Words::tr("Key record"), Words::tr("expired")};
        return facts;
    }
    const StoredKey& stored = *record.stored;
    facts << Fact{Words::tr("Key expires"), formatter().full(stored.expiresUs)};
    facts << Fact{Words::tr("Fingerprint"), u"v%1 "_s.arg(stored.hashVersion) + stored.requestHash, false, true};
    facts << Fact{Words::tr("Retries receive"),
                  stored.responseStatus ? Words::tr("the stored response, HTTP %1").arg(*stored.responseStatus)
                                        : Words::tr("409 while in progress")};
    return facts;
}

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
        if (!event.operationId.isEmpty() && event.operationId != record.operationId)
            words.text = Words::tr("Earlier use of this key: %1").arg(words.text);
        if (kind == TimelineKind::History) {
            words.details = lastUs > event.atUs
                                ? Words::tr("Last retry at %1").arg(formatter().inList(lastUs, event.atUs))
                                : rawFacts(event);
            words.idle = false;
        }
        // Webhooks and refunds number their own attempts, which are not the charge's.
        const Attempt* attempt = event.kind == u"webhook"_s || event.facts.contains(u"refundId"_s)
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

QString ticketSummaryOf(const PaymentRecord& record)
{
    QStringList lines{
        Words::tr("Payment %1").arg(record.operationId),
        record.refundedMinor > 0 ? Words::tr("Status: %1, %2")
                                       .arg(paymentStatus(record.state, record.chargedMinor, record.refundedMinor).word,
                                            formatter().money(record.refundedMinor, record.exponent, record.currency))
                                 : Words::tr("Status: %1, since %2")
                                       .arg(wordOf(shapeOf(record.state)), formatter().full(record.stateSinceUs())),
        Words::tr("Amount: %1").arg(moneyOf(record)),
        Words::tr("Invoice: %1").arg(record.invoice),
        Words::tr("Merchant: %1, idempotency key %2").arg(record.merchant, record.key),
        Words::tr("Created: %1").arg(formatter().full(record.createdUs)),
        Words::tr("Provider: %1, reference %2")
            .arg(record.provider, record.providerReference.isEmpty() ? u"–"_s : record.providerReference),
        Words::tr("Attempts: %1").arg(record.attempts.size()),
    };
    if (record.state == PaymentState::Unknown)
        lines << Words::tr("Cause: %1").arg(whyUnknown(record));
    if (record.state == PaymentState::Failed)
        lines << Words::tr("Failure reason: %1").arg(whyFailed(record));
    if (record.reservation)
        lines << Words::tr("Reservation: %1").arg(wordOf(shapeOf(record.reservation->state)));
    return lines.join(u'\n');
}

} // namespace tekil::ui::payments

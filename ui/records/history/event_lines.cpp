#include "ui/records/history/event_lines.h"

#include "ui/records/history/event_words.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/payments/stage_words.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/refusal_text.h"

#include <QCoreApplication>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;
using namespace payments;

namespace {

struct LineText {
    Q_DECLARE_TR_FUNCTIONS(EventLines)
};

using Lines = QVector<SequenceLine>;
using Kind = SequenceLine::Kind;
using Way = SequenceLine::Way;
using Tone = SequenceLine::Tone;

QString counted(const QString& label, std::int64_t times)
{
    return times > 1 ? LineText::tr("%1, %2 times").arg(label, formatter().count(times)) : label;
}

Lines exchange(const QString& request, const QString& response, Tone tone)
{
    return {{Kind::Request, request, Way::FromMerchant, tone}, {Kind::Response, response, Way::ToMerchant, tone}};
}

Lines claimLines(const PaymentRecord& record, const KeyEvent& event)
{
    static const QHash<QString, QString> routes{
        {u"payment"_s, u"/payments"_s}, {u"transfer"_s, u"/transfers"_s}, {u"withdrawal"_s, u"/withdrawals"_s},
        {u"refund"_s, u"…/refunds"_s},  {u"capture"_s, u"…/capture"_s},   {u"cancellation"_s, u"…/cancel"_s}};
    if (record.operationId.isEmpty() || isEarlierUse(record, event))
        return {{Kind::Request, LineText::tr("Request with this key"), Way::FromMerchant}};
    const QString of = event.facts.value(u"of").toString(record.kind);
    const QString request = u"POST "_s + routes.value(of);
    if (of != record.kind)
        return {{Kind::Request, request, Way::FromMerchant, Tone::First}};
    return {{Kind::Request, request + u' ' + amountText({record.amountMinor, record.exponent, record.currency}),
             Way::FromMerchant, Tone::First, Shape::Processing}};
}

Lines repeatLines(const PaymentRecord& record, const HistoryStep& step)
{
    const KeyEvent& event = step.event;
    const QString of = event.facts.value(u"of").toString(record.kind);
    const QString prefix = of == record.kind ? QString()
                                             : (of == u"refund" ? LineText::tr("Refund") : stepName(of)) + u" · "_s;
    const QString sameKey = prefix + counted(LineText::tr("Same key"), step.times);
    if (event.kind == u"duplicate")
        return exchange(sameKey, LineText::tr("409 in progress"), Tone::Repeat);
    if (event.kind == u"mismatch")
        return exchange(prefix + counted(LineText::tr("Same key, changed request"), step.times),
                        LineText::tr("422 other payload"), Tone::Repeat);
    if (event.kind == u"refusal")
        return exchange(prefix + counted(LineText::tr("Request with this key"), step.times),
                        u"%1 %2"_s.arg(event.facts.value(u"httpStatus").toInt())
                            .arg(refusalCause(event.facts.value(u"cause").toString())),
                        Tone::Failure);
    const int status = event.facts.value(u"responseStatus").toInt();
    return exchange(sameKey, status > 0 ? LineText::tr("%1 replayed").arg(status) : LineText::tr("response replayed"),
                    Tone::Repeat);
}

// Under the record's own key, the request has a step of its own.
Lines rejectionLines(const PaymentRecord& record, const HistoryStep& step)
{
    if (step.event.facts.value(u"code") != u"duplicate-operation"_s)
        return {{Kind::Response, step.text, Way::ToMerchant, Tone::Failure}};
    const Lines lines = record.isPayment() ? exchange(LineText::tr("Same invoice, another key"),
                                                      LineText::tr("409 invoice paid"), Tone::Repeat)
                                           : exchange(LineText::tr("Same reference, another key"),
                                                      LineText::tr("409 reference used"), Tone::Repeat);
    return step.event.key == record.key ? lines.mid(1) : lines;
}

QString callName(const PaymentRecord& record, const KeyEvent& event)
{
    if (event.kind == u"refund")
        return LineText::tr("Refund");
    if (event.kind == u"step")
        return stepName(event.facts.value(u"step").toString());
    if (record.stages && !record.stages->steps.isEmpty())
        return stepName(record.stages->steps.front().kind);
    return record.kind == u"withdrawal" ? LineText::tr("Withdrawal") : LineText::tr("Charge");
}

SequenceLine lostLine(const PaymentRecord& record, const KeyEvent& event)
{
    const Attempt* attempt = attemptOf(record, event);
    const QString label
        = !attempt || attempt->endedUs == 0 ? LineText::tr("no response")
          : attempt->why == u"connection_closed"
              ? LineText::tr("connection closed, no response")
              : LineText::tr("no response in %1").arg(roundedDuration(attempt->endedUs - attempt->startedUs));
    return {Kind::Lost, label, Way::FromProvider, Tone::Failure};
}

SequenceLine responseLine(const QJsonObject& facts)
{
    static const QHash<QString, std::pair<const char*, Tone>> outcomes{
        {u"captured"_s, {QT_TRANSLATE_NOOP("EventLines", "charged"), Tone::Success}},
        {u"refunded"_s, {QT_TRANSLATE_NOOP("EventLines", "refunded"), Tone::Success}},
        {u"paid"_s, {QT_TRANSLATE_NOOP("EventLines", "paid"), Tone::Success}},
        {u"authorized"_s, {QT_TRANSLATE_NOOP("EventLines", "authorized"), Tone::Success}},
        {u"canceled"_s, {QT_TRANSLATE_NOOP("EventLines", "canceled"), Tone::Plain}},
        {u"awaiting"_s, {QT_TRANSLATE_NOOP("EventLines", "waits for the customer"), Tone::Plain}},
        {u"lapsed"_s, {QT_TRANSLATE_NOOP("EventLines", "expired"), Tone::Plain}},
        {u"not_found"_s, {QT_TRANSLATE_NOOP("EventLines", "not found"), Tone::Plain}},
        {u"returned"_s, {QT_TRANSLATE_NOOP("EventLines", "returned"), Tone::Failure}},
        {u"refused"_s, {QT_TRANSLATE_NOOP("EventLines", "refused"), Tone::Failure}},
        {u"not_sent"_s, {QT_TRANSLATE_NOOP("EventLines", "not executed"), Tone::Failure}},
        {u"declined"_s, {QT_TRANSLATE_NOOP("EventLines", "declined"), Tone::Failure}}};
    const auto [word, tone] = outcomes.value(facts.value(u"proof").toString(),
                                             {QT_TRANSLATE_NOOP("EventLines", "no outcome"), Tone::Plain});
    const int status = facts.value(u"httpStatus").toInt();
    const QString evidence = tone == Tone::Success ? facts.value(u"providerReference").toString()
                             : status >= 500       ? u"HTTP %1"_s.arg(status)
                                                   : facts.value(u"code").toString().replace(u'_', u' ');
    const QString outcome = LineText::tr(word);
    return {Kind::Response, evidence.isEmpty() || evidence == outcome ? outcome : outcome + u" · "_s + evidence,
            Way::FromProvider, tone};
}

// The end of a call or an inquiry. An outcome without an HTTP status came from an event or a file, not from a call.
Lines outcomeLines(const PaymentRecord& record, const HistoryStep& step, bool isInquiry)
{
    const QJsonObject& facts = step.event.facts;
    const QString proof = facts.value(u"proof").toString(u"unknown"_s);
    const bool hasResponse = facts.contains(u"httpStatus");
    if (!hasResponse && isInquiry && proof != u"unknown")
        return {
            {Kind::Note, LineText::tr("Outcome taken from the provider's report: %1").arg(responseLine(facts).label)}};
    if (!hasResponse && proof != u"unknown" && step.event.kind != u"answer")
        return {{Kind::Note, step.text}};
    Lines lines;
    if (isInquiry)
        lines << SequenceLine{Kind::Request, counted(LineText::tr("Status inquiry"), step.times), Way::ToProvider};
    return lines << (hasResponse || step.event.kind == u"answer" ? responseLine(facts) : lostLine(record, step.event));
}

// A capture or cancellation has one event for the provider's response and its outcome. The payment's first call has
// two.
Lines stepOutcomeLines(const PaymentRecord& record, const HistoryStep& step)
{
    const QJsonObject& facts = step.event.facts;
    const QString id = facts.value(u"stepId").toString(), status = facts.value(u"status").toString();
    const auto call = std::find_if(record.attempts.rbegin(), record.attempts.rend(), [&](const Attempt& attempt) {
        return attempt.operationId == id && attempt.startedUs <= step.atUs;
    });
    const bool isByOperator = std::ranges::any_of(
        record.events, [&](const KeyEvent& other) { return other.kind == u"resolved" && other.atUs == step.atUs; });
    if (id == record.operationId || facts.contains(u"by") || isByOperator || call == record.attempts.rend()
        || call->state == u"not_sent")
        return {{Kind::Note, step.text}};
    if (status == u"Unknown" && !call->httpStatus)
        return {{Kind::Lost, LineText::tr("no response"), Way::FromProvider, Tone::Failure}, {Kind::Note, step.text}};
    return {{Kind::Response, step.text, Way::FromProvider, status == u"Completed" ? Tone::Success : Tone::Failure}};
}

// The events of refunds, withdrawals, captures and cancellations name their step in the facts.
Lines operationLines(const PaymentRecord& record, const HistoryStep& step)
{
    const KeyEvent& event = step.event;
    const QString part = event.facts.value(u"step").toString();
    const bool isOwn = event.kind == record.kind;
    if (part == u"answer" || part == u"inquiry") {
        Lines lines = outcomeLines(record, step, part == u"inquiry");
        if (!isOwn && lines.back().kind != Kind::Note)
            lines << SequenceLine{Kind::Note, step.text};
        return lines;
    }
    if (isOwn && (part == u"started" || part == u"accepted"))
        return {stateLine(record, Shape::Processing)};
    return event.kind == u"step" ? stepOutcomeLines(record, step) : Lines{{Kind::Note, step.text}};
}

Lines webhookLines(const QJsonObject& facts)
{
    const int attempt = facts.value(u"attempt").toInt(), status = facts.value(u"httpStatus").toInt();
    const QString name = LineText::tr("Webhook %1").arg(facts.value(u"type").toString());
    Lines lines{{Kind::Request, attempt > 1 ? LineText::tr("%1, attempt %2").arg(name, QString::number(attempt)) : name,
                 Way::ToMerchant}};
    if (facts.value(u"outcome") != u"delivered"_s)
        lines << (status > 0 ? SequenceLine{Kind::Response, u"HTTP %1"_s.arg(status), Way::FromMerchant, Tone::Failure}
                             : SequenceLine{Kind::Lost, LineText::tr("no response"), Way::FromMerchant, Tone::Failure});
    if (facts.value(u"outcome") == u"parked"_s)
        lines << SequenceLine{Kind::Note, LineText::tr("Webhook parked")};
    return lines;
}

} // namespace

Lines linesOf(const PaymentRecord& record, const HistoryStep& step)
{
    const KeyEvent& event = step.event;
    const QString& kind = event.kind;
    const auto isOneOf = [&kind](std::initializer_list<QStringView> kinds) {
        return std::ranges::find(kinds, QStringView(kind)) != kinds.end();
    };
    if (kind == u"claimed")
        return claimLines(record, event);
    if (isOneOf({u"duplicate", u"replay", u"mismatch", u"refusal"}))
        return repeatLines(record, step);
    if (kind == u"refused")
        return rejectionLines(record, step);
    if (kind == u"accepted")
        return {stateLine(record, Shape::Processing)};
    if (kind == u"attempt" || event.facts.value(u"step") == u"attempt"_s
        || (kind == u"step" && event.facts.contains(u"attempt")))
        return {{Kind::Request,
                 LineText::tr("%1, attempt %2")
                     .arg(callName(record, event), QString::number(event.facts.value(u"attempt").toInt())),
                 Way::ToProvider}};
    if (isOneOf({u"answer", u"no_answer", u"not_sent", u"inquiry"}))
        return outcomeLines(record, step, kind == u"inquiry");
    if (kind == u"lease_lost" && event.facts.contains(u"httpStatus"))
        return {responseLine(event.facts), {Kind::Note, step.text}};
    if (isOneOf({u"refund", u"withdrawal", u"step"}))
        return operationLines(record, step);
    if (kind == u"webhook")
        return webhookLines(event.facts);
    if (isOneOf({u"event", u"settlement", u"line", u"report"}) || event.facts.value(u"isReported").toBool())
        return {{Kind::Request, step.text, Way::FromProvider}};
    if (const auto outcome = statusFromName(event.facts.value(u"outcome").toString()); outcome && kind == u"correction")
        return {{Kind::State, LineText::tr("corrected"), {}, {}, outcome}};
    return {{Kind::Note, step.text}};
}

SequenceLine stateLine(const PaymentRecord& record, Shape status)
{
    QString remark;
    if (status == Shape::Completed && !record.entries.isEmpty())
        remark = LineText::tr("posted once");
    else if (record.reservation && status == Shape::Processing)
        remark = LineText::tr("%1 reserved").arg(formatter().amount(record.reservation->amountMinor, record.exponent));
    else if (record.reservation && status != Shape::Completed)
        remark = isEnd(stateOfStatus(status)) ? LineText::tr("reservation released") : LineText::tr("reservation kept");
    return {Kind::State, remark, {}, {}, status};
}

SequenceLine firstResponse(Shape status, int storedStatus)
{
    const QString label = status == Shape::Unknown            ? LineText::tr("202 being checked")
                          : status == Shape::AwaitingCustomer ? LineText::tr("202 with the checkout page")
                          : storedStatus > 0                  ? LineText::tr("%1, stored for retries").arg(storedStatus)
                                                              : LineText::tr("response, no longer stored");
    return {Kind::Response, label, Way::ToMerchant};
}

} // namespace tekil::ui::history

#include "ui/records/history/charge_answer.h"

#include "ui/records/actions/provider_evidence.h"
#include "ui/records/history/event_words.h"
#include "ui/records/history/history_steps.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/records/operation/revision_text.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;
using namespace payments;

namespace {

struct AnswerText {
    Q_DECLARE_TR_FUNCTIONS(ChargeAnswer)
};

using BandKind = MessageBand::Kind;

QString inCurrencyOf(const PaymentRecord& record, std::int64_t minor)
{
    return amountText({minor, record.exponent, record.currency});
}

// The requests for this operation: the first, its repeats, and other keys for its invoice.
std::int64_t requestCount(const PaymentRecord& record)
{
    std::int64_t count = 1;
    for (const KeyEvent& event : record.events) {
        const bool isRepeat = (event.kind == u"replay" || event.kind == u"duplicate" || event.kind == u"mismatch")
                              && event.operationId == record.operationId;
        if (isRepeat || (event.kind == u"refused" && event.facts.value(u"firstOperationId") == record.operationId))
            count += event.facts.value(u"times").toInteger(1);
    }
    return count;
}

QString unknownStory(const PaymentRecord& record)
{
    const QVector<StateChange> changes = statusChangesOf(record);
    const auto left = std::ranges::find(changes, Shape::Unknown, &StateChange::from);
    if (left == changes.end() || left == changes.begin())
        return {};
    const bool isByInquiry = std::ranges::any_of(record.events, [&](const KeyEvent& event) {
        return event.atUs == left->atUs && event.facts.contains(u"httpStatus")
               && (event.kind == u"inquiry" || event.facts.value(u"step") == u"inquiry"_s);
    });
    const QString story = isByInquiry
                              ? AnswerText::tr("The outcome was Unknown for %1, until a status inquiry resolved it.")
                          : record.outcomeSource == u"settlement"
                              ? AnswerText::tr("The outcome was Unknown for %1, until a settlement file resolved it.")
                          : record.outcomeSource == u"operator"
                              ? AnswerText::tr("The outcome was Unknown for %1, until two operators resolved it.")
                              : AnswerText::tr("The outcome was Unknown for %1, until the provider confirmed it.");
    return story.arg(roundedDuration(left->atUs - std::prev(left)->atUs));
}

QString returnedStory(const PaymentRecord& record)
{
    const PaymentCost& cost = record.cost;
    if (cost.isDisputed)
        return AnswerText::tr("The customer disputes it.");
    if (cost.refundedMinor + cost.chargedBackMinor == 0)
        return {};
    return AnswerText::tr("%1 went back to the customer, who has paid %2 net.")
        .arg(inCurrencyOf(record, cost.refundedMinor + cost.chargedBackMinor), inCurrencyOf(record, cost.netMinor));
}

// The difference of a smaller charge may be posted to suspense instead of the payer's account.
QString unreturnedStory(const PaymentRecord& record)
{
    const bool isCredited = std::ranges::any_of(record.laterEntries, [&](const LedgerLine& line) {
        return line.accountId == record.accountId && line.kind == u"adjustment" && line.amountMinor > 0;
    });
    if (record.cost.adjustedMinor >= 0 || record.isByToken() || isCredited)
        return {};
    return AnswerText::tr("Account %1 was debited %2, and the adjustment did not return the difference to it.")
        .arg(QString::number(record.accountId),
             inCurrencyOf(record, record.cost.chargedMinor - record.cost.adjustedMinor));
}

// The same kinds as in console.customer_findings.
bool isQuestioned(const PaymentRecord& record)
{
    static const QRegularExpression others(
        u"^(duplicate_charge|late_capture|suspense|debt)$|refund|chargeback|dispute"_s);
    return std::ranges::any_of(record.cases, [](const Case& one) { return one.isOpen && !one.kind.contains(others); });
}

std::optional<ChargeAnswer> extraChargeAnswer(const PaymentRecord& record)
{
    const PaymentCost& cost = record.cost;
    if (cost.extraCharges == 0 || record.shownStatus.startsWith(u"Corrected"))
        return std::nullopt;
    const QString extra = cost.extraMinor > 0 ? inCurrencyOf(record, cost.extraMinor) : amountText(record.amount());
    if (!cost.hasUnrefundedExtra())
        return ChargeAnswer{BandKind::Quiet,
                            AnswerText::tr("The provider made an extra charge of %1, and it was returned").arg(extra),
                            {}};
    const QString sentence = record.state != PaymentState::Completed
                                 ? AnswerText::tr("The payment failed, but the provider charged %1").arg(extra)
                             : cost.extraCharges == 1
                                 ? AnswerText::tr("Charged twice: the provider took %1 too much").arg(extra)
                                 : AnswerText::tr("Charged %1 times: the provider took %2 too much")
                                       .arg(formatter().count(cost.extraCharges + 1), extra);
    return ChargeAnswer{BandKind::Failed, sentence, AnswerText::tr("The extra charge is not refunded yet.")};
}

// What the customer still pays for another payment of the invoice, such as a failed one that was charged after all.
QString otherChargeOf(const PaymentRecord& record)
{
    for (const KeyEvent& event : record.events)
        if (event.kind == u"invoice_payment" && event.facts.value(u"netMinor").toInteger() > 0)
            return actions::moneyIn(
                {{u"amountMinor"_s, event.facts.value(u"netMinor")}, {u"currency"_s, event.facts.value(u"currency")}});
    return {};
}

ChargeAnswer paymentAnswer(const PaymentRecord& record, const QString& similarInvoice)
{
    const QString amount = amountText(record.amount());
    if (const std::optional<ChargeAnswer> extra = extraChargeAnswer(record))
        return *extra;
    if (record.isUnknown())
        return {BandKind::Unknown, AnswerText::tr("Not known yet whether %1 was charged").arg(amount),
                AnswerText::tr("Ask the customer not to pay again.")};
    if (isQuestioned(record))
        return {BandKind::Warning, AnswerText::tr("Not certain yet what was charged"),
                AnswerText::tr("Operations is reviewing a case about this payment.")};
    if (record.status() == Shape::Authorized)
        return {BandKind::Quiet, AnswerText::tr("Not charged yet: %1 is on hold").arg(amount), {}};
    if (!isEnd(record.state))
        return {BandKind::Quiet, AnswerText::tr("No outcome yet: the payment of %1 is in progress").arg(amount), {}};
    const bool isCharged = record.shownStatus == u"CorrectedCompleted"
                           || (record.state == PaymentState::Completed && record.shownStatus != u"CorrectedFailed");
    if (!isCharged)
        return {BandKind::Quiet, AnswerText::tr("Not charged by this payment"), {}};
    if (const QString other = otherChargeOf(record); !other.isEmpty() && record.cost.netMinor > 0)
        return {BandKind::Failed,
                AnswerText::tr("Charged twice: another payment of this invoice took %1 as well").arg(other),
                AnswerText::tr("Summary links that payment.")};
    if (!similarInvoice.isEmpty())
        return {
            BandKind::Warning,
            AnswerText::tr("Possibly twice: %1 was charged once here, and invoice %2 has the same amount")
                .arg(amount, similarInvoice),
            AnswerText::tr("The merchant requested both, less than a day apart. Ask whether they are for one order.")};
    const QString unreturned = unreturnedStory(record);
    return {unreturned.isEmpty() ? BandKind::Confirmed : BandKind::Warning,
            AnswerText::tr("Charged once: %1").arg(amount),
            QString(unreturned + u' ' + returnedStory(record)).trimmed()};
}

ChargeAnswer movementAnswer(const PaymentRecord& record)
{
    const QString amount = amountText(record.amount());
    if (record.isUnknown())
        return {BandKind::Unknown, AnswerText::tr("Not known yet whether %1 was paid").arg(amount), {}};
    if (!isEnd(record.state))
        return {BandKind::Quiet, AnswerText::tr("No outcome yet: %1 is still to be paid").arg(amount), {}};
    if (record.shownStatus == u"Returned")
        return {BandKind::Warning, AnswerText::tr("Paid out once, and returned by the bank: %1").arg(amount), {}};
    if (!record.shownStatus.endsWith(u"Completed"))
        return {BandKind::Quiet, AnswerText::tr("Not paid: %1").arg(amount), {}};
    const QString sentence = record.kind == u"refund"     ? AnswerText::tr("Refunded once: %1")
                             : record.kind == u"transfer" ? AnswerText::tr("Transferred once: %1")
                                                          : AnswerText::tr("Paid out once: %1");
    return {BandKind::Confirmed, sentence.arg(amount), {}};
}

} // namespace

ChargeAnswer chargeAnswerOf(const PaymentRecord& record, const QString& similarInvoice, std::int64_t nowUs)
{
    if (record.kind == u"dispute")
        return {
            record.merchantStatus == u"open" ? BandKind::Warning : BandKind::Quiet,
            AnswerText::tr("Dispute of %1: %2").arg(amountText(record.amount()), statusWord(record.shownStatus).word),
            disputes::disputeAdvice(record, nowUs)};
    ChargeAnswer answer = record.isPayment() ? paymentAnswer(record, similarInvoice) : movementAnswer(record);
    QStringList story{unknownStory(record), answer.story, revisionText(record.revision).replace(u'\n', u' ')};
    if (const std::int64_t requests = requestCount(record); requests > 1)
        story.prepend((answer.kind == BandKind::Confirmed && record.isPayment()
                           ? AnswerText::tr("%1 requests made one charge.")
                           : AnswerText::tr("%1 requests made one operation."))
                          .arg(formatter().count(requests)));
    story.removeAll(QString());
    answer.story = story.join(u' ');
    return answer;
}

} // namespace tekil::ui::history

// Every code that rows can hold has a sentence; one that is not known is shown as it is written.
#include "ui/records/payments/payment_words.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/days/account_names.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/records/operation/revision_text.h"
#include "ui/records/payments/explanation_facts.h"
#include "ui/records/payments/stage_words.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/toolkit/texts/decline_codes.h"
#include "ui/toolkit/widgets/text/amount_reading.h"
#include "ui/toolkit/widgets/text/code_text.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <array>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(PaymentWords)
};

QString sentence(const QString& code)
{
    static constexpr auto kCommonTexts = std::to_array<CodeText>({
        {"no_answer", QT_TRANSLATE_NOOP("PaymentWords", "No response after the request was sent")},
        {"timeout", QT_TRANSLATE_NOOP("PaymentWords", "No response after the request was sent")},
        {"bank_no_response", QT_TRANSLATE_NOOP("PaymentWords", "The gateway got no response from its bank")},
        {"bank_not_reached", QT_TRANSLATE_NOOP("PaymentWords", "The gateway could not reach its bank")},
        {"unreadable_answer", QT_TRANSLATE_NOOP("PaymentWords", "The provider's response was not valid")},
        {"unknown_status", QT_TRANSLATE_NOOP("PaymentWords", "The provider returned an unrecognized status or code")},
        {"unconfirmed", QT_TRANSLATE_NOOP("PaymentWords", "Created at the provider, but not confirmed")},
        {"canceled", QT_TRANSLATE_NOOP("PaymentWords", "Cancelled at the provider before any charge")},
        {"unauthorized", QT_TRANSLATE_NOOP("PaymentWords", "The provider rejected the credentials")},
        {"rate_limited", QT_TRANSLATE_NOOP("PaymentWords", "The provider's rate limit was exceeded")},
        {"signature_invalid",
         QT_TRANSLATE_NOOP("PaymentWords", "The signature of the provider's response was not valid")},
        {"no_provider_reference", QT_TRANSLATE_NOOP("PaymentWords", "The payment has no provider reference to refund")},
        {"amount_not_supported", QT_TRANSLATE_NOOP("PaymentWords", "The provider cannot represent this amount")},
    });
    if (const auto text = textOfCode("PaymentWords", kCommonTexts, code))
        return *text;
    if (code.startsWith(u"refused_"_s))
        return Words::tr("The provider rejected the request: %1").arg(code.section(u'_', 1));
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"amount_mismatch", QT_TRANSLATE_NOOP("PaymentWords", "The provider reported a different amount")},
        {"other_operation", QT_TRANSLATE_NOOP("PaymentWords", "The provider's response was for another operation")},
        {"pending", QT_TRANSLATE_NOOP("PaymentWords", "Pending at the provider")},
        {"not_sent", QT_TRANSLATE_NOOP("PaymentWords", "Could not be sent before the deadline")},
        {"send_deadline", QT_TRANSLATE_NOOP("PaymentWords", "The send deadline has passed")},
        {"insufficient_funds", QT_TRANSLATE_NOOP("PaymentWords", "Insufficient funds")},
        {"account_closed", QT_TRANSLATE_NOOP("PaymentWords", "The account is closed")},
        {"declined", QT_TRANSLATE_NOOP("PaymentWords", "Declined by the provider")},
        {"not_charged", QT_TRANSLATE_NOOP("PaymentWords", "Confirmed as not charged")},
        {"refund_reversed", QT_TRANSLATE_NOOP("PaymentWords", "The provider failed the refund after confirming it")},
        {"provider_refused", QT_TRANSLATE_NOOP("PaymentWords", "The provider rejected the request as invalid")},
        {"not_refunded", QT_TRANSLATE_NOOP("PaymentWords", "The provider did not make the refund")},
        {"posting_failed", QT_TRANSLATE_NOOP("PaymentWords", "The provider's response could not be posted")},
        {"sender_lost", QT_TRANSLATE_NOOP("PaymentWords", "The engine stopped before the response arrived")},
        {"inquiry_failed", QT_TRANSLATE_NOOP("PaymentWords", "The status inquiry failed")},
        {"restored", QT_TRANSLATE_NOOP("PaymentWords", "It may have been sent before the database was restored")},
        {"not_found", QT_TRANSLATE_NOOP("PaymentWords", "Not found at the provider")},
        {"expired", QT_TRANSLATE_NOOP("PaymentWords", "The checkout page or the authorization expired")},
        {"page_overdue",
         QT_TRANSLATE_NOOP("PaymentWords", "The checkout page expired, and the provider reports no outcome")},
        {"hold_overdue",
         QT_TRANSLATE_NOOP("PaymentWords", "The authorization expired, and the provider refuses to cancel it")},
        {"replayed_error", QT_TRANSLATE_NOOP("PaymentWords", "The provider repeated its server error")},
        {"payment_in_progress", QT_TRANSLATE_NOOP("PaymentWords", "The customer may still be paying")},
        {"cannot_be_booked", QT_TRANSLATE_NOOP("PaymentWords", "The request could not be accepted after a restore")},
    });
    if (const auto text = textOfCode("PaymentWords", kTexts, code))
        return *text;
    return obstacleText(code);
}

QString httpSentence(const QString& code)
{
    if (!code.startsWith(u"http_"_s))
        return {};
    return Words::tr("The provider returned HTTP %1").arg(code.mid(5));
}

QString moneyOf(const PaymentRecord& record)
{
    return formatter().money(record.amountMinor, record.exponent, record.currency);
}

} // namespace

QString sourceOfOutcome(const QString& code)
{
    return code == u"provider"     ? Words::tr("Provider")
           : code == u"settlement" ? Words::tr("Settlement file")
           : code == u"operator"   ? Words::tr("Operator")
           : code == u"engine"     ? u"Tekil"_s
                                   : QString();
}

QString codeSentence(const QString& code)
{
    if (const QString words = sentence(code); !words.isEmpty())
        return words;
    return httpSentence(code);
}

QString reasonWords(const QString& code)
{
    const QString words = codeSentence(code);
    return words.isEmpty() ? Words::tr("The provider's response has no outcome (%1)").arg(code) : words;
}

QString reasonInShort(const QString& code)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"no_answer", QT_TRANSLATE_NOOP("PaymentWords", "No response")},
        {"timeout", QT_TRANSLATE_NOOP("PaymentWords", "No response")},
        {"bank_no_response", QT_TRANSLATE_NOOP("PaymentWords", "No response from the bank")},
        {"unreadable_answer", QT_TRANSLATE_NOOP("PaymentWords", "Invalid response")},
        {"unknown_status", QT_TRANSLATE_NOOP("PaymentWords", "Unrecognized status")},
        {"amount_mismatch", QT_TRANSLATE_NOOP("PaymentWords", "Amount mismatch")},
        {"other_operation", QT_TRANSLATE_NOOP("PaymentWords", "Operation mismatch")},
        {"pending", QT_TRANSLATE_NOOP("PaymentWords", "Pending at provider")},
        {"sender_lost", QT_TRANSLATE_NOOP("PaymentWords", "Engine stopped")},
        {"page_overdue", QT_TRANSLATE_NOOP("PaymentWords", "Checkout overdue")},
        {"hold_overdue", QT_TRANSLATE_NOOP("PaymentWords", "Authorization overdue")},
        {"posting_failed", QT_TRANSLATE_NOOP("PaymentWords", "Posting failed")},
    });
    if (const auto text = textOfCode("PaymentWords", kTexts, code))
        return *text;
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
    const QString words = codeSentence(code);
    return words.isEmpty() ? Words::tr("Declined with code %1").arg(code) : words;
}

QString whyFailed(const PaymentRecord& record)
{
    for (const KeyEvent& event : record.events)
        if (QString obstacle = obstacleText(event.facts[u"code"].toString());
            !obstacle.isEmpty() && !record.isPayment())
            return obstacle;
    if (record.kind == u"withdrawal")
        return transfers::withdrawalFailure(record.failureCode);
    if (record.failureCode == u"not_charged" && record.outcomeSource == u"settlement")
        return Words::tr("Not charged, according to the settlement files of %1", "the provider's name")
            .arg(record.provider);
    if (record.failureCode == u"not_charged" && record.outcomeSource == u"operator")
        return Words::tr("Manually marked as not charged");
    const QString meaning = declineText(record.declineCode);
    return meaning.isEmpty() ? failureSentence(record.failureCode) : meaning;
}

QVector<EntryLine> entryLines(const QVector<LedgerLine>& entries, bool withKind)
{
    QVector<EntryLine> lines;
    for (const LedgerLine& line : entries) {
        const QString owner = line.owner.isEmpty() ? u"–"_s : collectionName(line.owner);
        lines << EntryLine{QString::number(line.accountId),
                           withKind ? actions::entryKindWord(line.kind) + u" · "_s + owner : owner,
                           {line.amountMinor, line.exponent, line.currency}};
    }
    return lines;
}

QString attemptOutcome(const Attempt& attempt)
{
    if (attempt.state == u"open"_s)
        return Words::tr("in flight");
    if (attempt.state == u"not_sent"_s)
        return attempt.httpStatus ? Words::tr("not executed") : Words::tr("not sent");
    if (attempt.state == u"no_answer"_s)
        return attempt.why == u"connection_closed"_s ? Words::tr("connection closed") : Words::tr("no response");
    return attempt.httpStatus ? Words::tr("returned HTTP %1").arg(*attempt.httpStatus) : Words::tr("response received");
}

QString caseTitle(const Case& found)
{
    return (found.isOpen ? Words::tr("Case %1, open: %2") : Words::tr("Case %1, resolved: %2"))
        .arg(QString::number(found.id), cases::caseWords(found.kind).name);
}

QVector<Fact> costFactsOf(const PaymentRecord& record)
{
    const PaymentCost& cost = record.cost;
    QVector<Fact> facts;
    if (!record.isPayment())
        return facts;
    const auto money = [&record](std::int64_t minor) {
        return formatter().money(minor, record.exponent, record.currency);
    };
    const auto add = [&](const QString& label, std::int64_t minor) {
        if (minor != 0)
            facts << Fact{label, money(minor), true};
    };
    if (record.state == PaymentState::Completed && cost.chargedMinor != record.amountMinor) {
        const bool isHold = record.stages && record.stages->isManual;
        const std::int64_t released = isHold ? record.amountMinor - (cost.chargedMinor - cost.adjustedMinor) : 0;
        add(isHold ? Words::tr("Authorized amount") : Words::tr("Requested"), record.amountMinor);
        add(Words::tr("Not captured"), released);
        const std::int64_t surcharge = std::max<std::int64_t>(
            cost.chargedMinor - cost.adjustedMinor - record.amountMinor, 0);
        add(Words::tr("Surcharge"), surcharge);
        add(Words::tr("Adjustment"), cost.chargedMinor - record.amountMinor + released - surcharge);
        facts << Fact{Words::tr("Charged"), money(cost.chargedMinor), true};
    }
    for (const ExtraCharge& charge : record.extraCharges)
        facts << Fact{Words::tr("Extra charge"), extraChargeText(charge), true};
    add(Words::tr("Refunded"), cost.refundedMinor);
    add(Words::tr("Being refunded"), cost.refundHeldMinor);
    add(Words::tr("Charged back"), cost.chargedBackMinor - cost.disputedMinor);
    add(Words::tr("Withheld for a dispute"), cost.disputedMinor);
    if (cost.evidenceDueUs != 0)
        facts << Fact{Words::tr("Evidence due"), timeText(cost.evidenceDueUs), true};
    if (facts.isEmpty())
        return facts;
    facts << Fact{Words::tr("Net paid"), money(cost.netMinor + cost.disputedMinor), true};
    if (record.state == PaymentState::Completed)
        facts << Fact{Words::tr("Refundable"), money(cost.refundableMinor)};
    return facts;
}

QString sourceText(const PaymentRecord& record)
{
    if (record.stages && record.stages->isCheckout)
        return record.source == u"top_up"_s ? Words::tr("checkout, to top up account %1").arg(record.toAccountId)
                                            : Words::tr("checkout");
    return record.source == u"token"_s    ? Words::tr("token")
           : record.source == u"top_up"_s ? Words::tr("token, to top up account %1").arg(record.toAccountId)
           : record.source == u"wallet"_s ? Words::tr("wallet %1").arg(record.accountId)
                                          : Words::tr("account %1").arg(record.accountId);
}

QVector<Fact> factsOf(const PaymentRecord& record, std::int64_t nowUs)
{
    QVector<Fact> facts = record.kind == u"dispute" ? disputes::disputeFacts(record) : costFactsOf(record);
    const auto add = [&facts](const QString& label, const QString& value, bool isKey = false) {
        if (!value.isEmpty())
            facts << Fact{label, value, false, isKey};
    };
    if (record.isUnknown())
        facts << Fact{Words::tr("Cause"), whyUnknown(record), true};
    add(Words::tr("Next step"), nextStepText(record.nextAction));
    facts += standingFactsOf(record, nowUs);
    if (record.isUnknown())
        add(Words::tr("Funds"), record.isByToken() ? Words::tr("not credited until the outcome is known")
                                                   : Words::tr("reserved until the outcome is known"));
    facts += stageFactsOf(record);
    if (record.shownStatus.startsWith(u"Corrected"))
        add(Words::tr("First outcome"), statusWord(record.merchantStatus).word);
    else if (record.status() == Shape::Failed || record.shownStatus == u"Failed")
        facts << Fact{Words::tr("Failure reason"), whyFailed(record), true};
    add(Words::tr("Decline code"), record.declineCode, true);
    facts += explanationFactsOf(record);
    add(Words::tr("Outcome from"), sourceOfOutcome(record.outcomeSource));
    if (record.isPayment() && record.source != u"account")
        add(Words::tr("Paid with"), sourceText(record));
    if (const int instalments = record.explanation.value(u"instalments").toInt(); instalments > 1)
        add(Words::tr("Instalments"), QString::number(instalments));
    if (record.kind == u"withdrawal") {
        add(Words::tr("Destination"), transfers::destinationText(record), !record.destination.isEmpty());
        add(Words::tr("Return code"), record.reason);
    }
    if (!record.isPayment())
        add(Words::tr("Description"), record.description);
    add(Words::tr("Provider"), record.provider);
    add(Words::tr("Reference"), record.providerReference, true);
    add(Words::tr("Idempotency key"), record.key, true);
    add(Words::tr("Created"), formatter().full(record.createdUs));
    if (record.completedUs > 0)
        add(Words::tr("Finished"), formatter().full(record.completedUs));
    if (record.returnedUs > 0)
        add(Words::tr("Returned on"), formatter().full(record.returnedUs));
    return facts;
}

QVector<Fact> requestFactsOf(const PaymentRecord& record)
{
    const auto orDash = [](const QString& text) { return text.isEmpty() ? u"–"_s : text; };
    QVector<Fact> facts{
        {Words::tr("Idempotency key"), orDash(record.key), false, true},
        {Words::tr("Merchant"), record.merchant},
        {record.paymentId.isEmpty() ? Words::tr("Reference") : Words::tr("Invoice"), record.invoice, true},
        {Words::tr("Amount"), moneyOf(record), true},
        record.isByToken() ? Fact{Words::tr("Paid with"), sourceText(record)}
                           : Fact{Words::tr("Account"), QString::number(record.accountId)}};
    if (record.isPayment())
        facts << Fact{Words::tr("Type"), record.type} << Fact{Words::tr("Customer"), orDash(record.customer)};
    facts << Fact{Words::tr("Description"), orDash(record.description)}
          << Fact{Words::tr("First received"), formatter().full(record.createdUs)};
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

QString ticketSummaryOf(const PaymentRecord& record)
{
    const StateWord status = statusWord(record.shownStatus);
    QStringList lines{
        record.isPayment() ? Words::tr("Payment %1").arg(record.operationId)
                           : operationTitle(record.kind, record.invoice) + u", "_s + record.operationId,
        status.word == wordOf(record.status())
            ? Words::tr("Status: %1, since %2").arg(status.word, formatter().full(record.stateSinceUs()))
            : Words::tr("Status: %1").arg(status.word),
        Words::tr("Amount: %1").arg(amountText(record.amount())),
        (record.paymentId.isEmpty() ? Words::tr("Reference: %1") : Words::tr("Invoice: %1")).arg(record.invoice),
        Words::tr("Merchant: %1, idempotency key %2").arg(record.merchant, record.key),
        Words::tr("Created: %1").arg(formatter().full(record.createdUs)),
        Words::tr("Provider: %1, reference %2")
            .arg(record.provider, record.providerReference.isEmpty() ? u"–"_s : record.providerReference),
        Words::tr("Attempts: %1").arg(record.attempts.size()),
    };
    for (const Fact& fact : costFactsOf(record))
        lines << fact.label + u": "_s + fact.value;
    for (const Case& found : record.cases)
        lines << caseTitle(found);
    if (record.state == PaymentState::Unknown)
        lines << Words::tr("Cause: %1").arg(whyUnknown(record));
    if (record.status() == Shape::Failed)
        lines << Words::tr("Failure reason: %1").arg(whyFailed(record));
    if (const std::optional<Operation>& other = record.invoicePayment)
        lines << Words::tr("Other payment of this invoice: %1, %2")
                     .arg(other->operationId, statusWord(other->shownStatus).word);
    if (record.reservation)
        lines << Words::tr("Reservation: %1").arg(wordOf(shapeOf(record.reservation->state)));
    return lines.join(u'\n');
}

} // namespace tekil::ui::payments

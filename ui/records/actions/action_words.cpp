// Every kind, state, reason and event that rows can hold has words; one that is not known is shown as it is written.
#include "ui/records/actions/action_words.h"

#include "ui/records/actions/bulk_items.h"
#include "ui/records/actions/day_words.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/records/actions/setup_text.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/code_text.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QCoreApplication>
#include <QLocale>
#include <array>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(ActionWords)
};

QString moneyOf(const Amount& amount)
{
    return formatter().money(amount.minor, amount.exponent, amount.currency);
}

QString caseName(const RequestHead& head)
{
    const QString kind = head.about[u"caseKind"_s].toString();
    return kind.isEmpty() ? QString() : cases::caseWords(kind).name;
}

// "march.csv (bank, 2026-03-01 – 2026-03-31)"
QString fileText(const QJsonObject& file)
{
    QStringList details{file[u"provider"_s].toString()};
    if (file[u"toUs"_s].isDouble()) {
        const QString first = formatter().date(file[u"fromUs"_s].toInteger());
        const QString last = formatter().date(file[u"toUs"_s].toInteger() - 1);
        details << (first == last ? first : first + u" – "_s + last);
    }
    details.removeAll(QString());
    const QString name = file[u"name"_s].toString();
    return details.isEmpty() ? name : u"%1 (%2)"_s.arg(name, details.join(u", "_s));
}

QString invoiceOr(const RequestHead& head)
{
    if (!head.invoice.isEmpty())
        return Words::tr("invoice %1").arg(head.invoice);
    const ActionObject object = actionKind(head.kind).object;
    if (object == ActionObject::Payments)
        return bulkCountText(head.about);
    if (object == ActionObject::Withdrawal)
        return Words::tr("withdrawal %1").arg(head.about[u"reference"_s].toString(head.objectId));
    if (object == ActionObject::File)
        return head.about.isEmpty() ? Words::tr("settlement file %1").arg(head.objectId) : fileText(head.about);
    if (QStringList payouts = head.about[u"payouts"_s].toVariant().toStringList(); !payouts.isEmpty()) {
        const int count = static_cast<int>(payouts.size());
        payouts.removeAll(QString());
        return count == 1 && !payouts.isEmpty() ? Words::tr("payout %1").arg(payouts.front())
                                                : Words::tr("%n payouts", nullptr, count);
    }
    if (isAboutCase(head))
        return Words::tr("case %1").arg(head.objectId);
    if (object == ActionObject::Voucher)
        return Words::tr("voucher %1").arg(head.objectId);
    if (object == ActionObject::Day)
        return dayText(head.objectId);
    if (const QString metric = metricOfLimit(head.objectId); object == ActionObject::Limit && !metric.isEmpty())
        return metricTitle(metric);
    if (object == ActionObject::Limit)
        return limitTitle(head.objectId);
    if (const QString holder = head.about[u"holder"_s].toString(); !holder.isEmpty())
        return Words::tr("account %1 of %2").arg(head.objectId, holder);
    if (head.kind.endsWith(u"_account"_s))
        return Words::tr("account %1").arg(head.objectId);
    return head.about[u"name"_s].toString(head.objectId);
}

// Empty where the general sentence holds.
QString withdrawalStateSentence(RequestState state)
{
    switch (state) {
    case RequestState::Rejected: return Words::tr("The withdrawal is not sent, and its amount is released.");
    case RequestState::Expired:
    case RequestState::Stale:
        return Words::tr("This request can no longer be approved. Open the withdrawal to see its outcome.");
    case RequestState::Failed: return Words::tr("The withdrawal was not paid, and its amount is released.");
    case RequestState::Unknown: return Words::tr("Sent, but not confirmed as paid yet. The amount stays reserved.");
    default: return {};
    }
}

} // namespace

ActionFacts factsOf(const RequestHead& head)
{
    if (isBulk(head.kind))
        return {.money = bulkTotalsText(head.about),
                .provider = head.about[u"providers"_s].toVariant().toStringList().join(u", "_s),
                .object = invoiceOr(head)};
    return {.money = head.amount ? moneyOf(*head.amount) : QString(),
            .invoice = head.about[u"reference"_s].toString(head.invoice),
            .merchant = head.merchant,
            .provider = head.provider,
            .customer = head.customer,
            .objectId = head.objectId,
            .object = invoiceOr(head),
            .caseKind = head.about[u"caseKind"_s].toString(),
            .change = setupChangeTitle(head.kind, head.about[u"change"_s].toString()),
            .becomes = head.about[u"becomes"_s].toString(),
            .operation = head.about[u"operation"_s].toString()};
}

QString outcomeText(const QString& kind, const QString& openOperationKind)
{
    return actionKind(kind).text({.operation = openOperationKind}).name + u'…';
}

QString kindWord(const RequestHead& head)
{
    return head.kind.startsWith(u"resolve_"_s) && actionKind(head.kind).object != ActionObject::Unknown
               ? actionKind(head.kind).text(factsOf(head)).name
               : kindWord(head.kind);
}

bool isBulk(const QString& kind)
{
    return actionKind(kind).object == ActionObject::Payments;
}

bool isAboutCase(const RequestHead& head)
{
    return actionKind(head.kind).object == ActionObject::Case && !head.objectId.isEmpty()
           && head.objectId.front().isDigit();
}

QString kindWord(const QString& kind)
{
    const QString name = actionKind(kind).text({}).name;
    return name.isEmpty() ? kind : name;
}

QString actOn(const RequestHead& head)
{
    const ActionFacts facts = factsOf(head);
    if (QString summary = actionKind(head.kind).text(facts).summary; !summary.isEmpty())
        return summary;
    return kindWord(head.kind) + u", "_s + (head.amount ? facts.money + u", "_s : QString()) + facts.object;
}

QString decidedText(const QString& decision)
{
    return decision == u"approve"     ? Words::tr("You approved the request.")
           : decision == u"reject"    ? Words::tr("You rejected the request.")
           : decision == u"send_back" ? Words::tr("You sent the request back.")
                                      : Words::tr("You withdrew the request.");
}

QString decisionWords(const QString& decision, const RequestHead& head)
{
    const QString object = actOn(head);
    if (decision == u"approve"_s)
        return Words::tr("approve %1").arg(object);
    if (decision == u"reject"_s)
        return Words::tr("reject %1").arg(object);
    if (decision == u"send_back"_s)
        return Words::tr("send back %1").arg(object);
    return Words::tr("withdraw %1").arg(object);
}

QString approveText(const RequestHead& head)
{
    const QString text = actionKind(head.kind).text(factsOf(head)).approveButton;
    return text.isEmpty() ? Words::tr("Approve") : text;
}

QString submittedText()
{
    return Words::tr("Request submitted. Another operator must approve it.");
}

QString effectSentence(const RequestHead& head)
{
    const ActionFacts facts = factsOf(head);
    if (isBulk(head.kind) && facts.money.isEmpty())
        return Words::tr("This request resolves none of its %1.", "a number of payments")
            .arg(bulkCountText({{u"payments"_s, head.about[u"payments"_s]}, {u"isMixed"_s, head.about[u"isMixed"_s]}}));
    QString effect = actionKind(head.kind).text(facts).effect;
    if (effect.isEmpty())
        effect = Words::tr("%1: %2.").arg(kindWord(head.kind), head.amount ? facts.money : head.objectId);
    return caseName(head).isEmpty() ? effect : caseName(head) + u". "_s + effect;
}

QString objectLine(const RequestHead& head)
{
    QStringList parts{caseName(head), invoiceOr(head), head.merchant};
    if (isBulk(head.kind) && !head.amount)
        parts << bulkTotalsText(head.about);
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString makerLine(const RequestHead& head, std::int64_t serverNowUs)
{
    return Words::tr("%1, %2 ago", "who, how long").arg(head.maker, formatter().age(serverNowUs - head.requestedUs));
}

QString timeLeft(const RequestHead& head, std::int64_t serverNowUs)
{
    return head.expiresUs <= serverNowUs
               ? Words::tr("expired")
               : Words::tr("%1 left", "how long").arg(formatter().age(head.expiresUs - serverNowUs));
}

QString expiryLine(const RequestHead& head, std::int64_t serverNowUs)
{
    const QString at = momentText(head.expiresUs, serverNowUs) + u' ' + formatter().offset(head.expiresUs);
    return head.expiresUs <= serverNowUs ? Words::tr("expired %1", "when").arg(at)
                                         : Words::tr("expires %1, in %2", "when, how long")
                                               .arg(at, formatter().age(head.expiresUs - serverNowUs));
}

Shape shapeOf(RequestState state)
{
    switch (state) {
    case RequestState::Pending:
    case RequestState::SentBack: return Shape::Waiting;
    case RequestState::Approved:
    case RequestState::Executing: return Shape::Processing;
    case RequestState::Executed: return Shape::Completed;
    case RequestState::Failed: return Shape::Failed;
    case RequestState::Unknown: return Shape::Unknown;
    case RequestState::Rejected:
    case RequestState::Withdrawn:
    case RequestState::Stale:
    case RequestState::Expired: return Shape::Released;
    }
    return Shape::Waiting;
}

QString stateWord(RequestState state)
{
    switch (state) {
    case RequestState::Pending: return Words::tr("Pending");
    case RequestState::Approved: return Words::tr("Approved");
    case RequestState::Rejected: return Words::tr("Rejected");
    case RequestState::SentBack: return Words::tr("Sent back");
    case RequestState::Withdrawn: return Words::tr("Withdrawn");
    case RequestState::Stale: return Words::tr("Outdated");
    case RequestState::Expired: return Words::tr("Expired");
    case RequestState::Executing: return Words::tr("Executing");
    case RequestState::Executed: return Words::tr("Executed");
    case RequestState::Failed: return Words::tr("Failed");
    case RequestState::Unknown: return Words::tr("Outcome unknown");
    }
    return {};
}

QString stateSentence(const RequestRecord& record)
{
    const RequestHead& head = record.head;
    if (QString own = withdrawalStateSentence(head.state); head.isMerchants() && !own.isEmpty())
        return own;
    if (const int skipped = head.about[u"skipped"_s].toInt(); skipped > 0)
        return Words::tr("Skipped and left unchanged: %1 of %2.")
            .arg(formatter().count(skipped), formatter().count(head.about[u"payments"_s].toInt()));
    switch (head.state) {
    case RequestState::Pending:
        return head.decidersSoFar > 0 ? Words::tr("One approval received. Another approver is required.")
                                      : Words::tr("Pending approval. No money has been moved.");
    case RequestState::SentBack:
        if (!record.isReturned)
            return Words::tr("Sent back, and no longer waiting for %1.").arg(head.maker);
        return Words::tr("Sent back to %1, who can edit and resubmit it, or withdraw it.").arg(head.maker);
    case RequestState::Approved:
        return record.engineExecutes
                   ? Words::tr("Queued for execution. No money has been moved yet.")
                   : Words::tr("Queued since %1: no running engine has the actions role. No money has been moved yet.")
                         .arg(formatter().date(record.approvedUs()) + u' '
                              + formatter().shortTime(record.approvedUs()));
    case RequestState::Executing: return Words::tr("The request is being executed.");
    case RequestState::Executed: return Words::tr("Executed as approved.");
    case RequestState::Rejected: return Words::tr("No money was moved.");
    case RequestState::Withdrawn: return Words::tr("Withdrawn by %1. No money was moved.").arg(head.maker);
    case RequestState::Stale:
        if (record.code == u"contrary_evidence"_s || record.code == u"refund_reported"_s
            || record.facts.contains(u"endedUs"_s))
            return refusalWords(record.code, record.facts).sentence + u' '
                   + refusalWords(record.code, record.facts).whatToDo;
        if (record.facts.contains(u"contraryEvidence"_s) && !record.facts.contains(u"restored"_s))
            return Words::tr("Evidence now contradicts this request. No money was moved.");
        if (record.facts.contains(u"restored"_s))
            return Words::tr(
                "The database was restored or promoted. Check with the provider before you request it again.");
        return Words::tr("The record changed after the request. No money was moved. Submit a new request if needed.");
    case RequestState::Expired:
        return Words::tr("This request has expired. No money was moved. Submit a new request if needed.");
    case RequestState::Failed:
        if (head.kind == u"capture_payment"_s || head.kind == u"cancel_payment"_s)
            return Words::tr("The provider did not carry it out. Open the payment to see its status and the reason.");
        return record.code.isEmpty()
                   ? Words::tr("Execution failed. Any reserved funds were released.")
                   : refusalWords(record.code, {}).sentence + u' ' + Words::tr("Any reserved funds were released.");
    case RequestState::Unknown:
        return Words::tr("No response from %1. The funds stay reserved while status inquiries continue. Do not submit "
                         "a second request.")
            .arg(head.provider.isEmpty() ? Words::tr("the provider") : head.provider);
    }
    return {};
}

QString newsSentence(const RequestRecord& request)
{
    return Words::tr("%1: %2", "a state, what was asked for").arg(stateWord(request.head.state), actOn(request.head));
}

QString otherLine(const RequestHead& other)
{
    const QString what = other.amount ? kindWord(other.kind) + u", "_s + moneyOf(*other.amount) : kindWord(other.kind);
    return Words::tr("%1, by %2: %3", "what, who, how it stands").arg(what, other.maker, stateWord(other.state));
}

QString reasonWord(const QString& code)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"customer_request", QT_TRANSLATE_NOOP("ActionWords", "Requested by customer")},
        {"merchant_request", QT_TRANSLATE_NOOP("ActionWords", "Requested by merchant")},
        {"above_threshold", QT_TRANSLATE_NOOP("ActionWords", "Above the merchant's threshold")},
        {"daily_limit", QT_TRANSLATE_NOOP("ActionWords", "Exceeds the merchant's daily limit")},
        {"order_fulfilled", QT_TRANSLATE_NOOP("ActionWords", "Order fulfilled")},
        {"order_canceled", QT_TRANSLATE_NOOP("ActionWords", "Order canceled")},
        {"duplicate", QT_TRANSLATE_NOOP("ActionWords", "Duplicate payment")},
        {"wrong_amount", QT_TRANSLATE_NOOP("ActionWords", "Incorrect amount")},
        {"fraud", QT_TRANSLATE_NOOP("ActionWords", "Fraudulent")},
        {"provider_answer", QT_TRANSLATE_NOOP("ActionWords", "Outcome confirmed by provider")},
        {"charged_in_error", QT_TRANSLATE_NOOP("ActionWords", "Charged in error by the provider")},
        {"report_wrong", QT_TRANSLATE_NOOP("ActionWords", "Provider's report is wrong")},
        {"in_statement", QT_TRANSLATE_NOOP("ActionWords", "Listed in the provider's statement")},
        {"customer_proof", QT_TRANSLATE_NOOP("ActionWords", "Listed in the customer's bank statement")},
        {"not_in_statement", QT_TRANSLATE_NOOP("ActionWords", "Missing from the provider's complete statement")},
        {"never_arrived", QT_TRANSLATE_NOOP("ActionWords", "Request never reached the provider")},
        {"suggested", QT_TRANSLATE_NOOP("ActionWords", "Confirms Tekil's suggestion")},
        {"proved", QT_TRANSLATE_NOOP("ActionWords", "File validated and reviewed")},
        {"investigated", QT_TRANSLATE_NOOP("ActionWords", "Investigated")},
        {"file_wrong", QT_TRANSLATE_NOOP("ActionWords", "Wrong file")},
        {"file_misread", QT_TRANSLATE_NOOP("ActionWords", "File was read incorrectly")},
        {"owner_found", QT_TRANSLATE_NOOP("ActionWords", "Owner identified")},
        {"opening_balance", QT_TRANSLATE_NOOP("ActionWords", "Opening balance")},
        {"remainder", QT_TRANSLATE_NOOP("ActionWords", "Remainder that no report will settle")},
        {"owner_not_found", QT_TRANSLATE_NOOP("ActionWords", "No owner can be found")},
        {"provider_notice", QT_TRANSLATE_NOOP("ActionWords", "Notice from the provider")},
        {"setup", QT_TRANSLATE_NOOP("ActionWords", "Setup change")},
        {"reviewed", QT_TRANSLATE_NOOP("ActionWords", "Checklist reviewed")},
        {"policy", QT_TRANSLATE_NOOP("ActionWords", "Policy change")},
        {"left", QT_TRANSLATE_NOOP("ActionWords", "Operator left or is on leave")},
        {"duties", QT_TRANSLATE_NOOP("ActionWords", "Change of duties")},
        {"suspicion", QT_TRANSLATE_NOOP("ActionWords", "Login may be compromised")},
        {"other", QT_TRANSLATE_NOOP("ActionWords", "Other")},
    });
    return textOfCode("ActionWords", kTexts, code).value_or(code);
}

QString entryKindWord(const QString& kind)
{
    static const QHash<QString, const char*> names{
        {u"opening"_s, QT_TRANSLATE_NOOP("ActionWords", "Opening balance")},
        {u"closing"_s, QT_TRANSLATE_NOOP("ActionWords", "Closing balance")},
        {u"charge"_s, QT_TRANSLATE_NOOP("ActionWords", "Payment")},
        {u"resolution"_s, QT_TRANSLATE_NOOP("ActionWords", "Resolved payment")},
        {u"funding"_s, QT_TRANSLATE_NOOP("ActionWords", "Funding")},
        {u"transfer"_s, QT_TRANSLATE_NOOP("ActionWords", "Transfer")},
        {u"withdrawal"_s, QT_TRANSLATE_NOOP("ActionWords", "Withdrawal")},
        {u"withdrawal_return"_s, QT_TRANSLATE_NOOP("ActionWords", "Returned withdrawal")},
        {u"reversal"_s, QT_TRANSLATE_NOOP("ActionWords", "Refund")},
        {u"refund_failure"_s, QT_TRANSLATE_NOOP("ActionWords", "Failed refund")},
        {u"adjustment"_s, QT_TRANSLATE_NOOP("ActionWords", "Adjustment")},
        {u"chargeback"_s, QT_TRANSLATE_NOOP("ActionWords", "Chargeback")},
        {u"dispute_won"_s, QT_TRANSLATE_NOOP("ActionWords", "Dispute won")},
        {u"fee"_s, QT_TRANSLATE_NOOP("ActionWords", "Provider fee")},
        {u"payout"_s, QT_TRANSLATE_NOOP("ActionWords", "Payout")},
        {u"conversion"_s, QT_TRANSLATE_NOOP("ActionWords", "Currency conversion")},
        {u"rounding"_s, QT_TRANSLATE_NOOP("ActionWords", "Rounding")},
        {u"financing"_s, QT_TRANSLATE_NOOP("ActionWords", "Top-up or loan")},
        {u"bank_entry"_s, QT_TRANSLATE_NOOP("ActionWords", "Bank debit of a withdrawal")},
        {u"other_traffic"_s, QT_TRANSLATE_NOOP("ActionWords", "Another system's traffic")},
        {u"journal"_s, QT_TRANSLATE_NOOP("ActionWords", "Journal entry")},
        {u"void"_s, QT_TRANSLATE_NOOP("ActionWords", "Voided file")},
        {u"debt"_s, QT_TRANSLATE_NOOP("ActionWords", "Debt")},
        {u"suspense"_s, QT_TRANSLATE_NOOP("ActionWords", "Move from suspense")},
        {u"write_off"_s, QT_TRANSLATE_NOOP("ActionWords", "Write-off")}};
    return names.contains(kind) ? Words::tr(names.value(kind)) : kind;
}

QString evidenceWord(const QString& kind)
{
    if (kind == u"provider_statement"_s)
        return Words::tr("Provider statement");
    if (kind == u"settlement_line"_s)
        return Words::tr("Settlement file line");
    if (kind == u"bank_confirmation"_s)
        return Words::tr("Bank confirmation");
    return kind;
}

QString eventWords(const RequestEvent& event)
{
    const QString& what = event.what;
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"requested", QT_TRANSLATE_NOOP("ActionWords", "requested")},
        {"pending", QT_TRANSLATE_NOOP("ActionWords", "requested")},
        {"approve", QT_TRANSLATE_NOOP("ActionWords", "approved")},
        {"reject", QT_TRANSLATE_NOOP("ActionWords", "rejected")},
        {"send_back", QT_TRANSLATE_NOOP("ActionWords", "sent back")},
        {"note", QT_TRANSLATE_NOOP("ActionWords", "added a note")},
    });
    if (const auto text = textOfCode("ActionWords", kTexts, what))
        return *text;
    if (what.startsWith(u"earlier_"))
        return what.endsWith(u"reject") ? Words::tr("rejected an earlier request")
                                        : Words::tr("sent back an earlier request");
    if (const std::optional<RequestState> state = actionStateFromName(what.toStdString()))
        return QLocale::c().toLower(stateWord(*state));
    return what;
}

QString sizeWords(std::int64_t bytes)
{
    if (bytes < 1024)
        return Words::tr("%n bytes", nullptr, static_cast<int>(bytes));
    if (bytes < 1024 * 1024)
        return formatter().count(bytes / 1024) + u" KiB"_s;
    return formatter().amount(bytes * 10 / (1024 * 1024), 1) + u" MiB"_s;
}

QString approversText(const QJsonObject& preview)
{
    constexpr int kMostNames = 5;
    const QStringList all = preview[u"approvers"_s].toVariant().toStringList();
    const QString names = all.mid(0, kMostNames).join(u", "_s) + (all.size() > kMostNames ? u", …"_s : QString());
    const int needed = preview[u"decidersNeeded"_s].toInt();
    const QString remedy = Words::tr("An admin can add an operator with the finance role, or raise a limit, in Setup. "
                                     "If nobody can approve that change either, run “tekild admin operator add”.");
    if (all.isEmpty())
        return Words::tr("Nobody can approve this request yet.") + u' ' + remedy;
    if (all.size() < needed)
        return Words::tr("This request needs two approvers, and only %1 can approve it.").arg(names) + u' ' + remedy;
    return needed > 1 ? Words::tr("Nothing changes until two of these operators approve: %1.").arg(names)
                      : Words::tr("Nothing changes until one of these operators approves: %1.").arg(names);
}

QString warningWords(const QString& code)
{
    static constexpr auto kTexts = std::to_array<CodeText>({
        {"send_under_way",
         QT_TRANSLATE_NOOP("ActionWords",
                           "A call to the provider may still be in flight. You can approve now; execution waits until "
                           "the send deadline has passed.")},
        {"hold_is_no_charge",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "This payment only asked for a hold. Mark it as charged only if the provider has captured it.")},
        {"provider_has_it", QT_TRANSLATE_NOOP("ActionWords", "The provider's own evidence contradicts this request.")},
        {"provider_lacks_it",
         QT_TRANSLATE_NOOP("ActionWords", "The provider's own evidence contradicts this request.")},
        {"match_suggested",
         QT_TRANSLATE_NOOP("ActionWords",
                           "This charge may belong to a payment. Accept or reject the suggested match first.")},
        {"similar_operation",
         QT_TRANSLATE_NOOP("ActionWords",
                           "This line may belong to an operation of the same amount. Check that first.")},
        {"possibly_refunded",
         QT_TRANSLATE_NOOP("ActionWords", "This payment may already be refunded at the provider. Check there first.")},
        {"refund_stays_due",
         QT_TRANSLATE_NOOP("ActionWords",
                           "The customer is owed this charge, and posting does not refund it. The case stays listed "
                           "until it is refunded.")},
        {"closes_unrefunded",
         QT_TRANSLATE_NOOP("ActionWords",
                           "This charge has not been refunded, and a closed case cannot be refunded here. If there was "
                           "no such charge, use the reason “Provider's report is wrong”.")},
        {"payment_returned_too",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "The payment itself has a refund or chargeback. Confirm that it was not meant for this charge.")},
        {"charge_not_named",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "This provider's refund call names the payment, not the charge. Confirm that it holds both charges.")},
        {"extra_charge_due",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "This payment was charged twice. To return only the second charge, refund it from its case instead.")},
        {"similar_movement",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "This payment has an equal refund or an overcharge. Confirm that this refund is a separate one.")},
        {"report_retracted",
         QT_TRANSLATE_NOOP("ActionWords",
                           "A later report from the provider agrees with Tekil again. Confirm which one is current.")},
        {"other_reference",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "The report has another provider reference than the payment. Confirm that it concerns this charge.")},
        {"taken_twice",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "This payment already has a refund, chargeback or decline. Confirm that this is a separate movement.")},
        {"paid_twice",
         QT_TRANSLATE_NOOP("ActionWords",
                           "Its invoice or reference has been used again since, so it may now be paid twice.")},
        {"completes_payment",
         QT_TRANSLATE_NOOP("ActionWords",
                           "The payment is corrected to Completed, and its charge can no longer be refunded here.")},
        {"opens_suspense_case",
         QT_TRANSLATE_NOOP("ActionWords",
                           "This opens a new suspense case. To end one, use its action Move from suspense.")},
        {"uses_suspense",
         QT_TRANSLATE_NOOP("ActionWords", "Suspense is used because the account is unknown or closed.")},
        {"overlap_not_recorded",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "A later file from before the upgrade may repeat these lines. Void and import that one again too.")},
        {"payouts_matched_again",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "Payouts of other files are matched again afterwards, and posted if their deposits still fit.")},
        {"lines_posted_afterwards",
         QT_TRANSLATE_NOOP("ActionWords",
                           "Other files replace some of these lines. Their postings follow, and are not shown here.")},
        {"fetch_again",
         QT_TRANSLATE_NOOP("ActionWords", "These rows were fetched. They return only if you fetch their days again.")},
        {"creates_debt",
         QT_TRANSLATE_NOOP("ActionWords",
                           "The account has too little. It will owe the rest, and its next credits pay that first.")},
        {"booked_separately",
         QT_TRANSLATE_NOOP("ActionWords",
                           "The amount of this payment's disputes is posted from a case, with its own approval.")},
        {"requester_knows_password",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "The requester knows this password and could sign in with it. Confirm with the operator first.")},
        {"requester_knows_approver_password",
         QT_TRANSLATE_NOOP("ActionWords",
                           "The requester knows this finance operator's password and could approve requests with it. "
                           "Confirm with the operator first.")},
        {"closes_collection_account",
         QT_TRANSLATE_NOOP("ActionWords",
                           "This is a merchant's collection account. If the merchant is enabled again, its payments in "
                           "this currency go to the suspense account.")},
        {"other_merchants_account",
         QT_TRANSLATE_NOOP("ActionWords",
                           "This is another merchant's account or wallet. Both will be able to spend its money.")},
        {"shared_account", QT_TRANSLATE_NOOP("ActionWords", "Another merchant can debit this account too.")},
        {"unknown_payment_method",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "A payment method is unknown. If Stripe does not know it either, it refuses every checkout.")},
        {"other_merchants_provider",
         QT_TRANSLATE_NOOP("ActionWords",
                           "Another merchant uses this provider. Both will charge through the same provider account.")},
        {"ends_shared_use",
         QT_TRANSLATE_NOOP("ActionWords",
                           "Every merchant may use this provider now. Afterwards, the others need a grant.")},
        {"wallet_has_balance",
         QT_TRANSLATE_NOOP("ActionWords",
                           "This customer's wallet has a balance. Afterwards, only its account number identifies it.")},
        {"few_deciders", QT_TRANSLATE_NOOP("ActionWords", "Fewer than two finance approvers will remain.")},
        {"unproved", QT_TRANSLATE_NOOP("ActionWords", "The file has no control totals to check.")},
        {"insufficient",
         QT_TRANSLATE_NOOP(
             "ActionWords",
             "The source account has insufficient funds. The request fails unless the account is funded first.")},
    });
    return textOfCode("ActionWords", kTexts, code).value_or(code);
}

QVector<Mark> marksOf(const RequestRecord& record)
{
    QVector<Mark> marks;
    const RequestHead& head = record.head;
    if (head.decidersNeeded > 1)
        marks << Mark{true, Words::tr("%1 of %2 approvals").arg(head.decidersSoFar).arg(head.decidersNeeded)};
    if (const int conflicts = head.about[u"conflicts"_s].toInt(); conflicts > 0)
        marks << Mark{true, Words::tr("Contrary evidence: %1").arg(formatter().count(conflicts))};
    for (const QJsonValue balance : record.now[u"balances"_s].toArray())
        if (const qint64 owed = balance[u"owedMinor"_s].toInteger(); owed > 0) {
            const QString name = balance[u"accountName"_s].toString();
            const QString money = moneyIn({{u"amountMinor"_s, owed}, {u"currency"_s, balance[u"currency"_s]}});
            marks << Mark{
                true,
                name.isEmpty()
                    ? Words::tr("Account %1 owes %2").arg(QString::number(balance[u"accountId"_s].toInteger()), money)
                    : Words::tr("%1 owes %2").arg(name, money)};
        }
    if (head.amount && record.paymentStatus) {
        const auto money = [&head](std::int64_t minor) {
            return moneyOf({minor, head.amount->exponent, head.amount->currency});
        };
        const bool isOfCharge = head.kind == u"reverse_payment"_s || head.kind == u"record_dispute"_s;
        const std::int64_t whole = isOfCharge ? record.cost.chargedMinor : head.paymentMinor;
        if (isAboutCase(head))
            marks << Mark{false, Words::tr("Invoice %1, %2").arg(head.invoice, head.merchant)};
        else if (actionKind(head.kind).object == ActionObject::Payment)
            marks << Mark{false, head.amount->minor == whole ? Words::tr("Full amount")
                                                             : Words::tr("Partial, of %1").arg(money(whole))};
        if (const StateWord status = payments::paymentStatus(*record.paymentStatus, record.cost);
            status.word != wordOf(*record.paymentStatus))
            marks << Mark{
                status.shape == Shape::Warning,
                Words::tr("%1, net paid %2", "a status, an amount").arg(status.word, money(record.cost.netMinor))};
    }
    if (record.review && head.isMerchants() && waitsForDecision(head.state)) {
        if (record.review->timesPaid == 0)
            marks << Mark{true, Words::tr("New destination")};
        if (record.review->timesReturned > 0)
            marks << Mark{true, Words::tr("Returned from this destination before")};
    }
    if (!record.others.isEmpty() && !record.review)
        marks << Mark{true,
                      Words::tr("%n other requests for this payment", nullptr, static_cast<int>(record.others.size()))};
    if (record.askedInADay > 2)
        marks << Mark{false, Words::tr("%1 made %n requests in 24 hours", nullptr, record.askedInADay).arg(head.maker)};
    return marks;
}

} // namespace tekil::ui::actions

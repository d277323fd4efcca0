#include "ui/records/actions/action_kinds.h"

#include "ui/toolkit/widgets/text/metric_text.h"

#include <QCoreApplication>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ActionKinds)
};

// A form may not know its amount yet.
QString requestButton(const QString& pattern, const ActionFacts& f)
{
    return f.money.isEmpty() || f.money == u"–" ? Text::tr("Request approval") : pattern.arg(f.money);
}

ActionText forceMatch(const ActionFacts& f)
{
    return {.name = Text::tr("Manual match"),
            .effect = f.invoice.isEmpty()
                          ? Text::tr("Match the %1 bank deposit to %2.", "an amount, a payout").arg(f.money, f.object)
                          : Text::tr("Match the %1 charge at %2 (case %3) to invoice %4.")
                                .arg(f.money, f.provider, f.objectId, f.invoice),
            .summary = Text::tr("the match of %1, %2").arg(f.money, f.object),
            .approveButton = Text::tr("Approve match of %1").arg(f.money),
            .caseButton = f.caseKind.startsWith(u"payout"_s) ? Text::tr("Match to a deposit…")
                                                             : Text::tr("Match to a payment…"),
            .formTitle = Text::tr("Request a match"),
            .formSubtitle = Text::tr("Match %1 at %2 to %3.", "an amount, a provider, a reference")
                                .arg(f.money, f.provider, f.object),
            .formButton = requestButton(Text::tr("Request match of %1"), f)};
}

ActionText returnCharge(const ActionFacts& f)
{
    return {.name = Text::tr("Mark charge as refunded"),
            .effect = Text::tr("Mark the %1 charge in case %2 as refunded by the provider. No entries are posted.")
                          .arg(f.money, f.objectId),
            .summary = Text::tr("marking the %1 charge as refunded, %2").arg(f.money, f.object),
            .approveButton = Text::tr("Approve marking %1 as refunded").arg(f.money),
            .caseButton = Text::tr("Mark as refunded…"),
            .formTitle = Text::tr("Mark charge as refunded"),
            .formSubtitle = Text::tr("%1 has refunded the charge in this case. No payment is changed.").arg(f.provider),
            .formButton = Text::tr("Request approval")};
}

ActionText refundCharge(const ActionFacts& f)
{
    return {.name = Text::tr("Refund extra charge"),
            .effect = Text::tr("Refund the extra charge of %1 on invoice %2 through %3. The payment does not change.")
                          .arg(f.money, f.invoice, f.provider),
            .summary = Text::tr("refund of the extra charge of %1, %2", "an amount, an invoice").arg(f.money, f.object),
            .approveButton = Text::tr("Approve refund of the extra %1").arg(f.money),
            .caseButton = Text::tr("Refund the charge…"),
            .formTitle = Text::tr("Refund the extra charge"),
            .formSubtitle = Text::tr("%1 returns the extra charge on invoice %2 to the customer. The payment and the "
                                     "merchant's balance do not change.")
                                .arg(f.provider, f.invoice),
            .formButton = Text::tr("Request approval")};
}

// The texts of one outcome. %1 is the amount; in the summary, %2 is the object.
struct OutcomeText {
    QString name, summary, formButton, approveButton;
};

ActionText resolution(const ActionFacts& f, const OutcomeText& outcome, const QString& effect)
{
    return {.name = outcome.name,
            .effect = effect,
            .summary = outcome.summary.arg(f.money, f.object),
            .approveButton = outcome.approveButton.arg(f.money),
            .caseButton = outcome.name + u'…',
            .formTitle = outcome.name,
            .formButton = requestButton(outcome.formButton, f)};
}

// A payment's resolution is named after the operation that it ends.
OutcomeText chargedOutcome(const QString& operation)
{
    if (operation == u"capture"_s)
        return {Text::tr("Mark as captured"), Text::tr("marking %1 as captured, %2"),
                Text::tr("Request to mark %1 as captured"), Text::tr("Approve marking %1 as captured")};
    return {Text::tr("Mark as charged"), Text::tr("marking %1 as charged, %2"),
            Text::tr("Request to mark %1 as charged"), Text::tr("Approve marking %1 as charged")};
}

OutcomeText notChargedOutcome(const QString& operation)
{
    if (operation == u"capture"_s)
        return {Text::tr("Mark as not captured"), Text::tr("marking %1 as not captured, %2"),
                Text::tr("Request to mark %1 as not captured"), Text::tr("Approve marking %1 as not captured")};
    if (operation == u"cancellation"_s || operation == u"hold"_s)
        return {Text::tr("Mark as canceled"), Text::tr("marking %1 as canceled, %2"),
                Text::tr("Request to mark %1 as canceled"), Text::tr("Approve marking %1 as canceled")};
    if (operation == u"authorization"_s)
        return {Text::tr("Mark as not authorized"), Text::tr("marking %1 as not authorized, %2"),
                Text::tr("Request to mark %1 as not authorized"), Text::tr("Approve marking %1 as not authorized")};
    return {Text::tr("Mark as not charged"), Text::tr("marking %1 as not charged, %2"),
            Text::tr("Request to mark %1 as not charged"), Text::tr("Approve marking %1 as not charged")};
}

ActionText resolveCharged(const ActionFacts& f)
{
    return resolution(f, chargedOutcome(f.operation),
                      f.customer.isEmpty()
                          ? Text::tr("Mark invoice %1 as charged by %2. %3 goes to %4.")
                                .arg(f.invoice, f.provider, f.money, f.merchant)
                          : Text::tr("Mark invoice %1 as charged by %2. %3 goes from customer %5 to %4.")
                                .arg(f.invoice, f.provider, f.money, f.merchant, f.customer));
}

ActionText resolveAuthorized(const ActionFacts& f)
{
    OutcomeText outcome{Text::tr("Mark as authorized"), Text::tr("marking %1 as authorized, %2"),
                        Text::tr("Request to mark %1 as authorized"), Text::tr("Approve marking %1 as authorized")};
    if (f.operation == u"cancellation"_s)
        outcome.name = Text::tr("Mark as still authorized");
    return resolution(
        f, outcome,
        Text::tr("Mark invoice %1 as authorized by %2. The hold of %3 can then be captured or canceled.", "an effect")
            .arg(f.invoice, f.provider, f.money));
}

QString notChargedEffect(const ActionFacts& f)
{
    if (f.becomes == u"Authorized"_s)
        return Text::tr("Mark the capture of invoice %1 as not made by %2. The payment of %3 is Authorized again.")
            .arg(f.invoice, f.provider, f.money);
    if (f.becomes == u"Canceled"_s)
        return Text::tr(
                   "Mark invoice %1 as canceled at %2. The payment of %3 is Canceled, and any reservation is released.",
                   "an effect")
            .arg(f.invoice, f.provider, f.money);
    return Text::tr("Mark invoice %1 as not charged by %2. The payment of %3 fails, and any reservation is released.")
        .arg(f.invoice, f.provider, f.money);
}

ActionText resolveNotCharged(const ActionFacts& f)
{
    return resolution(f, notChargedOutcome(f.operation), notChargedEffect(f));
}

// One name fits every operation that a bulk request can have. %1 is their number.
ActionText bulkResolution(const ActionFacts& f, const OutcomeText& outcome, const QString& effect)
{
    return {
        .name = outcome.name,
        .effect = effect.arg(f.object, f.provider, f.money),
        .summary = outcome.summary.arg(f.object),
        .approveButton = outcome.approveButton.arg(f.object),
        .formTitle = outcome.name,
        .formSubtitle = Text::tr("One request and one piece of evidence for all. Each operation gets the outcome that "
                                 "fits it. Limits apply to the total."),
        .formButton = f.object.isEmpty() ? Text::tr("Request approval") : outcome.formButton.arg(f.object)};
}

ActionText resolveManyCharged(const ActionFacts& f)
{
    return bulkResolution(f,
                          {Text::tr("Mark many as executed"), Text::tr("marking %1 as executed"),
                           Text::tr("Request to mark %1 as executed"), Text::tr("Approve marking %1 as executed")},
                          Text::tr("Mark %1 as executed by %2, %3 in total."));
}

ActionText resolveManyNotCharged(const ActionFacts& f)
{
    return bulkResolution(f,
                          {Text::tr("Mark many as not executed"), Text::tr("marking %1 as not executed"),
                           Text::tr("Request to mark %1 as not executed"),
                           Text::tr("Approve marking %1 as not executed")},
                          Text::tr("Mark %1 as not executed by %2, %3 in total."));
}

ActionText reversePayment(const ActionFacts& f)
{
    return {.name = Text::tr("Refund"),
            .effect = f.customer.isEmpty() ? Text::tr("Refund %1 of invoice %2 from %4 to its customer, through %3.")
                                                 .arg(f.money, f.invoice, f.provider, f.merchant)
                                           : Text::tr("Refund %1 of invoice %2 from %4 to customer %5, through %3.")
                                                 .arg(f.money, f.invoice, f.provider, f.merchant, f.customer),
            .summary = Text::tr("refund of %1, %2", "an amount, an invoice").arg(f.money, f.object),
            .approveButton = Text::tr("Approve refund of %1, %2").arg(f.money, f.object),
            .caseButton = Text::tr("Request refund…"),
            .formTitle = Text::tr("Request refund"),
            .formButton = requestButton(Text::tr("Request refund of %1"), f)};
}

ActionText capturePayment(const ActionFacts& f)
{
    return {
        .name = Text::tr("Capture"),
        .effect = Text::tr("Capture %1 of invoice %2 through %3, for %4. Any rest of the authorization is released.")
                      .arg(f.money, f.invoice, f.provider, f.merchant),
        .summary = Text::tr("capture of %1, %2", "an amount, an invoice").arg(f.money, f.object),
        .approveButton = Text::tr("Approve capture of %1, %2").arg(f.money, f.object),
        .formTitle = Text::tr("Request capture"),
        .formButton = requestButton(Text::tr("Request capture of %1"), f)};
}

ActionText cancelPayment(const ActionFacts& f)
{
    return {.name = Text::tr("Cancellation"),
            .effect = Text::tr("Cancel the %1 payment of invoice %2 at %3, for %4. The customer is not charged.")
                          .arg(f.money, f.invoice, f.provider, f.merchant),
            .summary = Text::tr("cancellation of %1, %2", "an amount, an invoice").arg(f.money, f.object),
            .approveButton = Text::tr("Approve cancellation of %1, %2").arg(f.money, f.object),
            .formTitle = Text::tr("Request cancellation"),
            .formButton = requestButton(Text::tr("Request cancellation of %1"), f)};
}

ActionText refundResolution(const ActionFacts& f, const OutcomeText& outcome, const QString& effect)
{
    ActionText text = resolution(f, outcome, effect.arg(f.money, f.invoice, f.provider));
    text.formSubtitle = Text::tr("The refund of invoice %1 was sent to %2.").arg(f.invoice, f.provider);
    return text;
}

ActionText resolveRefunded(const ActionFacts& f)
{
    return refundResolution(f,
                            {Text::tr("Mark as refunded"), Text::tr("marking %1 as refunded, %2"),
                             Text::tr("Request to mark %1 as refunded"), Text::tr("Approve marking %1 as refunded")},
                            Text::tr("Mark the %1 refund of invoice %2 as refunded by %3, and post it."));
}

ActionText resolveNotRefunded(const ActionFacts& f)
{
    return refundResolution(
        f,
        {Text::tr("Mark as not refunded"), Text::tr("marking %1 as not refunded, %2"),
         Text::tr("Request to mark %1 as not refunded"), Text::tr("Approve marking %1 as not refunded")},
        Text::tr("Mark the %1 refund of invoice %2 as not refunded by %3. The amount can be refunded again."));
}

ActionText sendWithdrawal(const ActionFacts& f)
{
    return {.name = Text::tr("Withdrawal"),
            .effect
            = Text::tr("Pay out %1 for %2 through %3 (reference %4).").arg(f.money, f.merchant, f.provider, f.invoice),
            .summary = Text::tr("withdrawal of %1, %2", "an amount, a reference").arg(f.money, f.invoice),
            .approveButton = Text::tr("Approve withdrawal of %1, %2").arg(f.money, f.invoice)};
}

ActionText withdrawalResolution(const ActionFacts& f, const OutcomeText& outcome, const QString& effect)
{
    ActionText text = resolution(f, outcome, effect.arg(f.money, f.invoice, f.provider));
    text.formSubtitle = Text::tr("Withdrawal %1, sent to %2.").arg(f.invoice, f.provider);
    return text;
}

ActionText resolvePaid(const ActionFacts& f)
{
    return withdrawalResolution(f,
                                {Text::tr("Mark as paid"), Text::tr("marking %1 as paid, %2"),
                                 Text::tr("Request to mark %1 as paid"), Text::tr("Approve marking %1 as paid")},
                                Text::tr("Mark the %1 withdrawal %2 as paid by %3, and post it."));
}

ActionText resolveNotPaid(const ActionFacts& f)
{
    return withdrawalResolution(
        f,
        {Text::tr("Mark as not paid"), Text::tr("marking %1 as not paid, %2"),
         Text::tr("Request to mark %1 as not paid"), Text::tr("Approve marking %1 as not paid")},
        Text::tr("Mark the %1 withdrawal %2 as not paid by %3. The amount is released and can be withdrawn again."));
}

ActionText bookDifference(const ActionFacts& f)
{
    return {
        .name = Text::tr("Post the difference"),
        .effect = Text::tr("Post %1 for case %2, so that the ledger matches the provider. The provider is not called.")
                      .arg(f.money, f.objectId),
        .summary = Text::tr("the posting of a %1 difference, %2").arg(f.money, f.object),
        .approveButton = Text::tr("Approve posting of %1").arg(f.money),
        .caseButton = Text::tr("Post the difference…"),
        .formTitle = Text::tr("Post the difference"),
        .formSubtitle
        = Text::tr("The entries below make the ledger match %1. The provider is not called.").arg(f.provider),
        .formButton = Text::tr("Request approval")};
}

ActionText moveSuspense(const ActionFacts& f)
{
    return {
        .name = Text::tr("Move from suspense"),
        .effect = Text::tr("Move %1 of case %2 out of suspense, as the entries below show.").arg(f.money, f.objectId),
        .summary = Text::tr("the move of %1 from suspense, %2").arg(f.money, f.object),
        .approveButton = Text::tr("Approve move of %1").arg(f.money),
        .caseButton = Text::tr("Move from suspense…"),
        .formTitle = Text::tr("Move from suspense"),
        .formSubtitle = Text::tr("This case has %1 in suspense. Move all or part of it to its owner.").arg(f.money),
        .formButton = Text::tr("Request approval")};
}

ActionText recordDispute(const ActionFacts& f)
{
    return {.name = Text::tr("Record dispute"),
            .effect = Text::tr("Record what %1 reported about a dispute of %2 on invoice %3.")
                          .arg(f.provider, f.money, f.invoice),
            .summary = Text::tr("the entry of a %1 dispute, %2").arg(f.money, f.object),
            .approveButton = Text::tr("Approve dispute entry of %1").arg(f.money),
            .formTitle = Text::tr("Record dispute"),
            .formButton = Text::tr("Request approval")};
}

ActionText writeOff(const ActionFacts& f)
{
    const bool undoes = f.caseKind == u"charge_found"_s;
    QString meaning = Text::tr("%1 at %2 will not be received.");
    if (undoes)
        meaning = Text::tr("%1 at %2 was written off but has since been charged. This reverses the write-off.");
    else if (f.caseKind == u"payout_over"_s)
        meaning = Text::tr("%2 overpaid by %1. The excess first offsets earlier write-offs of this payout; the rest is "
                           "held in suspense.");
    else if (f.caseKind == u"debt"_s)
        meaning = Text::tr("The debt of %1 from %2 will not be collected.");
    return {.name = Text::tr("Write-off"),
            .effect = (undoes ? Text::tr("Reverse the write-off of %1, and close case %2.")
                              : Text::tr("Write off %1, and close case %2."))
                          .arg(f.money, f.objectId),
            .summary = Text::tr("the write-off of %1, %2").arg(f.money, f.object),
            .approveButton = Text::tr("Approve write-off of %1").arg(f.money),
            .caseButton = undoes ? Text::tr("Reverse write-off…") : Text::tr("Write off…"),
            .formTitle = Text::tr("Request a write-off"),
            .formSubtitle = meaning.arg(f.money, f.provider),
            .formButton = requestButton(Text::tr("Request write-off of %1"), f)};
}

ActionText undoArrival(const ActionFacts& f)
{
    return {
        .name = Text::tr("Unmatch"),
        .effect = Text::tr("Unmatch the %1 bank deposit from %2. The payout is expected again.").arg(f.money, f.object),
        .summary = Text::tr("the unmatching of %1, %2").arg(f.money, f.object),
        .approveButton = Text::tr("Approve unmatching of %1").arg(f.money),
        .caseButton = Text::tr("Unmatch…"),
        .formTitle = Text::tr("Request to unmatch"),
        .formSubtitle = Text::tr(
                            "The bank deposit does not belong to this %1 payout. The payout will be expected again.")
                            .arg(f.provider),
        .formButton = Text::tr("Request approval")};
}

ActionText undoMatch(const ActionFacts& f)
{
    ActionText text = undoArrival(f);
    text.effect = Text::tr("Unmatch the %1 charge at %2 (case %3) from invoice %4. The case is reopened.")
                      .arg(f.money, f.provider, f.objectId, f.invoice);
    text.formSubtitle
        = Text::tr("This %1 charge was matched to the wrong payment. Its case will be reopened.").arg(f.provider);
    return text;
}

ActionText closeCase(const ActionFacts& f)
{
    return {.name = Text::tr("Close case"),
            .effect = Text::tr("Close case %1 with the reason given. No entries are posted.").arg(f.objectId),
            .summary = Text::tr("the closing of case %1").arg(f.objectId),
            .approveButton = Text::tr("Approve closing case %1").arg(f.objectId),
            .caseButton = Text::tr("Close case…"),
            .formTitle = Text::tr("Request to close a case"),
            .formSubtitle = Text::tr("No entries are posted. Describe your findings: the approver relies on them."),
            .formButton = Text::tr("Request approval")};
}

ActionText applySettlement(const ActionFacts& f)
{
    return {.name = Text::tr("Apply settlement file"),
            .effect = Text::tr("Apply settlement file %1 and resolve the payments below.").arg(f.object),
            .summary = Text::tr("applying %1", "a file").arg(f.object),
            .approveButton = Text::tr("Approve applying the file"),
            .formTitle = Text::tr("Request to apply a file"),
            .formSubtitle
            = Text::tr("%1 from %2. Its results apply after another operator approves.").arg(f.object, f.provider),
            .formButton = Text::tr("Request approval")};
}

ActionText voidSettlement(const ActionFacts& f)
{
    return {.name = Text::tr("Void settlement file"),
            .effect = Text::tr("Void settlement file %1, and reverse its postings and matches.").arg(f.object),
            .summary = Text::tr("voiding %1", "a file").arg(f.object),
            .approveButton = Text::tr("Approve voiding the file"),
            .formTitle = Text::tr("Request to void a file"),
            .formSubtitle
            = Text::tr("%1 from %2. Its postings and matches are reversed. You can then import the corrected file.")
                  .arg(f.object, f.provider),
            .formButton = Text::tr("Request approval")};
}

ActionText confirmLayout(const ActionFacts& f)
{
    return {
        .name = Text::tr("Confirm file layout"),
        .effect = Text::tr("Read later files like %1 in the same way, without asking.", "a file").arg(f.object),
        .summary = Text::tr("confirming the layout of %1", "a file").arg(f.object),
        .approveButton = Text::tr("Approve the layout"),
        .formTitle = Text::tr("Request to confirm a layout"),
        .formSubtitle = Text::tr("%1 from %2. Confirm only if nothing below changes the money. Otherwise upload the "
                                 "file and map its columns.")
                            .arg(f.object, f.provider),
        .formButton = Text::tr("Request approval")};
}

ActionText closeDay(const ActionFacts& f)
{
    return {
        .name = Text::tr("Day close"),
        .effect = Text::tr("Close the ledger through %1. A closed day cannot be changed or reopened.").arg(f.object),
        .summary = Text::tr("the close of %1", "a day").arg(f.object),
        .approveButton = Text::tr("Approve the close of %1").arg(f.object),
        .formTitle = Text::tr("Request to close %1", "a day").arg(f.object),
        .formSubtitle = Text::tr("A closed day cannot be changed or reopened. Later corrections fall in the open day."),
        .formButton = Text::tr("Request approval")};
}

ActionText journalEntry(const ActionFacts& f)
{
    return {.name = Text::tr("Journal entry"),
            .effect = Text::tr("Post %1 as voucher %2, with the entries below.").arg(f.money, f.objectId),
            .summary = Text::tr("the journal entry of %1, %2").arg(f.money, f.object),
            .approveButton = Text::tr("Approve journal entry of %1").arg(f.money),
            .formTitle = Text::tr("Request a journal entry"),
            .formSubtitle = Text::tr(
                "Debits and credits must be equal. A balance at a provider is a debit of its clearing account."),
            .formButton = Text::tr("Request approval")};
}

ActionText changeLimit(const ActionFacts& f)
{
    const bool isThreshold = !metricOfLimit(f.objectId).isEmpty();
    return {.name = Text::tr("Limit change"),
            .effect = isThreshold ? Text::tr("Change the threshold of the alarm “%1”.").arg(f.object)
                                  : Text::tr("Change the limit “%1”.").arg(f.object),
            .summary = Text::tr("the change of “%1”").arg(f.object)};
}

ActionText setupChange(const QString& name, const ActionFacts& f)
{
    const QString text = (f.change.isEmpty() ? name : f.change) + u": "_s + f.object;
    return {.name = name, .effect = text, .summary = u'“' + text + u'”'};
}

ActionText changeOperator(const ActionFacts& f)
{
    return setupChange(Text::tr("Operator change"), f);
}

ActionText changeMerchant(const ActionFacts& f)
{
    return setupChange(Text::tr("Merchant change"), f);
}

ActionText changeProvider(const ActionFacts& f)
{
    return setupChange(Text::tr("Provider change"), f);
}

ActionText changeWebhook(const ActionFacts& f)
{
    return setupChange(Text::tr("Webhook change"), f);
}

ActionText changeChannel(const ActionFacts& f)
{
    return setupChange(Text::tr("Notification change"), f);
}

ActionText changeAccount(const ActionFacts& f)
{
    return setupChange(Text::tr("Account change"), f);
}

ActionText fundAccount(const ActionFacts& f)
{
    return {.name = Text::tr("Funding"),
            .effect = f.customer.isEmpty() ? Text::tr("Add %1 to account %2.").arg(f.money, f.objectId)
                                           : Text::tr("Add %1 to the account of %2.").arg(f.money, f.customer),
            .summary = Text::tr("adding %1 to account %2").arg(f.money, f.objectId),
            .approveButton = Text::tr("Approve funding of %1").arg(f.money)};
}

} // namespace

const QVector<ActionKind>& actionKinds()
{
    using enum ActionObject;
    static const QVector<ActionKind> kinds{
        {u"force_match"_s, Case, true, forceMatch},
        {u"refund_charge"_s, Case, false, refundCharge},
        {u"return_charge"_s, Case, true, returnCharge},
        {u"resolve_charged"_s, Payment, true, resolveCharged},
        {u"resolve_not_charged"_s, Payment, true, resolveNotCharged},
        {u"resolve_authorized"_s, Payment, true, resolveAuthorized},
        {u"resolve_many_charged"_s, Payments, true, resolveManyCharged},
        {u"resolve_many_not_charged"_s, Payments, true, resolveManyNotCharged},
        {u"reverse_payment"_s, Payment, false, reversePayment},
        {u"capture_payment"_s, Payment, false, capturePayment},
        {u"cancel_payment"_s, Payment, false, cancelPayment},
        {u"resolve_refunded"_s, Refund, true, resolveRefunded},
        {u"resolve_not_refunded"_s, Refund, true, resolveNotRefunded},
        {u"send_withdrawal"_s, Withdrawal, false, sendWithdrawal},
        {u"resolve_paid"_s, Withdrawal, true, resolvePaid},
        {u"resolve_not_paid"_s, Withdrawal, true, resolveNotPaid},
        {u"book_difference"_s, Case, false, bookDifference},
        {u"move_suspense"_s, Case, true, moveSuspense},
        {u"record_dispute"_s, Payment, true, recordDispute},
        {u"write_off"_s, Case, true, writeOff},
        {u"undo_arrival"_s, Arrival, false, undoArrival},
        {u"undo_match"_s, Case, false, undoMatch},
        {u"close_case"_s, Case, false, closeCase},
        {u"apply_settlement"_s, File, false, applySettlement},
        {u"void_settlement"_s, File, false, voidSettlement},
        {u"confirm_layout"_s, File, false, confirmLayout},
        {u"close_day"_s, Day, false, closeDay},
        {u"journal_entry"_s, Voucher, true, journalEntry},
        {u"change_limit"_s, Limit, false, changeLimit},
        {u"change_operator"_s, Operator, false, changeOperator},
        {u"change_merchant"_s, Setup, false, changeMerchant},
        {u"change_provider"_s, Setup, false, changeProvider},
        {u"change_webhook"_s, Setup, false, changeWebhook},
        {u"change_channel"_s, Setup, false, changeChannel},
        {u"change_account"_s, Setup, false, changeAccount},
        {u"fund_account"_s, Setup, false, fundAccount},
    };
    return kinds;
}

const ActionKind& actionKind(const QString& code)
{
    static const ActionKind unknown{{}, ActionObject::Unknown, true, [](const ActionFacts&) { return ActionText(); }};
    const auto found = std::ranges::find(actionKinds(), code, &ActionKind::code);
    return found == actionKinds().end() ? unknown : *found;
}

} // namespace tekil::ui::actions

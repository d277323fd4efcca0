#include "ui/records/cases/case_kinds.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace tekil::ui::cases {

namespace {

struct Kind {
    const char* kind;
    const char* name;
    const char* sentence;
    const char* whatToDo;
};

// In the order of tekil.case_kind.
constexpr std::array<Kind, 42> kKinds{{
    {"late_send", QT_TRANSLATE_NOOP("CaseWords", "Sent after deadline"),
     QT_TRANSLATE_NOOP("CaseWords", "A charge, refund or withdrawal was sent after its deadline."),
     QT_TRANSLATE_NOOP("CaseWords", "Check with the provider whether it was processed, and how often.")},
    {"amount_mismatch", QT_TRANSLATE_NOOP("CaseWords", "Charge amount mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider charged a different amount than requested."),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "If the payment is Unknown, resolve it with the charged amount. If it is Completed, post the difference.")},
    {"late_capture", QT_TRANSLATE_NOOP("CaseWords", "Charged after failure"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider charged a payment that failed in Tekil."),
     QT_TRANSLATE_NOOP("CaseWords", "The customer is owed a refund. If the provider has already made it, mark the "
                                    "charge as refunded. The merchant "
                                    "can submit a new payment.")},
    {"late_decline", QT_TRANSLATE_NOOP("CaseWords", "Declined after completion"),
     QT_TRANSLATE_NOOP("CaseWords", "A later report from the provider contradicts this payment's outcome."),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "Confirm with the provider, then post the difference. That corrects the payment and its invoice.")},
    {"cannot_post", QT_TRANSLATE_NOOP("CaseWords", "Posting failed"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider responded, but the ledger rejected the entries."),
     QT_TRANSLATE_NOOP("CaseWords", "Check the payment's accounts, then resolve it.")},
    {"duplicate_charge", QT_TRANSLATE_NOOP("CaseWords", "Duplicate charge"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider reports a second charge for this payment."),
     QT_TRANSLATE_NOOP("CaseWords", "The customer is owed the second charge. If the provider has already refunded it, "
                                    "mark it as refunded. The payment does not change.")},
    {"commits_lost", QT_TRANSLATE_NOOP("CaseWords", "Commits lost"),
     QT_TRANSLATE_NOOP("CaseWords", "The database lost committed transactions."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "Import the provider's settlement files for that period to find the missing payments.")},
    {"refund_mismatch", QT_TRANSLATE_NOOP("CaseWords", "Refund amount mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider refunded a different amount than requested."),
     QT_TRANSLATE_NOOP("CaseWords", "Resolve the refund if it is Unknown, then post the difference.")},
    {"refund_contradicted", QT_TRANSLATE_NOOP("CaseWords", "Refund outcome mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider's refund outcome contradicts the ledger."),
     QT_TRANSLATE_NOOP("CaseWords", "Confirm with the provider, then post the difference.")},
    {"unexpected_charge", QT_TRANSLATE_NOOP("CaseWords", "Unmatched charge"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider reports a charge with no matching payment."),
     QT_TRANSLATE_NOOP("CaseWords", "Match the charge to its payment, or ask the provider to refund it.")},
    {"unexpected_refund", QT_TRANSLATE_NOOP("CaseWords", "Unrequested refund"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider reports a refund that Tekil did not request."),
     QT_TRANSLATE_NOOP("CaseWords", "Resolve the payment's other cases and Unknown refunds, then post the difference. "
                                    "If the refund failed or is already posted, close the case.")},
    {"missing_charge", QT_TRANSLATE_NOOP("CaseWords", "Missing at the provider"),
     QT_TRANSLATE_NOOP("CaseWords", "This completed payment has no charge in the provider's settlement files."),
     QT_TRANSLATE_NOOP("CaseWords", "Ask the provider to trace the charge.")},
    {"chargeback", QT_TRANSLATE_NOOP("CaseWords", "Chargeback"),
     QT_TRANSLATE_NOOP("CaseWords", "The customer's bank issued a chargeback."),
     QT_TRANSLATE_NOOP("CaseWords", "Get evidence of the sale from the merchant before the dispute deadline.")},
    {"corrected_line", QT_TRANSLATE_NOOP("CaseWords", "Line changed"),
     QT_TRANSLATE_NOOP("CaseWords", "A file changes a line that was already imported. Nothing was overwritten."),
     QT_TRANSLATE_NOOP("CaseWords", "Ask the provider which version is correct.")},
    {"payout_short", QT_TRANSLATE_NOOP("CaseWords", "Payout underpaid"),
     QT_TRANSLATE_NOOP("CaseWords", "The bank deposit is less than the payout that the provider reported."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "Ask the provider for the rest. Match it if it arrived without a reference, or write it off.")},
    {"payout_over", QT_TRANSLATE_NOOP("CaseWords", "Payout overpaid"),
     QT_TRANSLATE_NOOP("CaseWords", "The bank deposit is more than the payout that the provider reported."),
     QT_TRANSLATE_NOOP("CaseWords", "Ask the provider to explain the excess.")},
    {"payout_not_arrived", QT_TRANSLATE_NOOP("CaseWords", "Payout not received"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider's payout has not reached the bank account."),
     QT_TRANSLATE_NOOP("CaseWords", "Match this payout to a bank deposit. If there is none, contact the provider.")},
    {"charge_found", QT_TRANSLATE_NOOP("CaseWords", "Charged after write-off"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider's files list a charge that was written off."),
     QT_TRANSLATE_NOOP("CaseWords", "Reverse the write-off.")},
    {"missing_refund", QT_TRANSLATE_NOOP("CaseWords", "Refund missing at the provider"),
     QT_TRANSLATE_NOOP("CaseWords", "A posted refund is missing from the provider's complete settlement files."),
     QT_TRANSLATE_NOOP("CaseWords", "Ask the provider whether the customer received the refund.")},
    {"fee_variance", QT_TRANSLATE_NOOP("CaseWords", "Fee mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider's fees differ from the agreed rates."),
     QT_TRANSLATE_NOOP("CaseWords", "Compare the contract with the file, and claim the difference.")},
    {"claim_in_doubt", QT_TRANSLATE_NOOP("CaseWords", "Request in doubt"),
     QT_TRANSLATE_NOOP("CaseWords", "A request may have been charged before a restore, and cannot be accepted now."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "If the provider has the charge, refund it there. Closing the case lets the merchant retry.")},
    {"refund_in_doubt", QT_TRANSLATE_NOOP("CaseWords", "Refund in doubt"),
     QT_TRANSLATE_NOOP("CaseWords", "A refund may have been made before a restore, and cannot be accepted now."),
     QT_TRANSLATE_NOOP("CaseWords", "Do not repeat it. If the provider has the refund, import its settlement file and "
                                    "post the refund first. Closing the case lets the merchant retry.")},
    {"unconfirmed_line", QT_TRANSLATE_NOOP("CaseWords", "Listed, but not confirmed"),
     QT_TRANSLATE_NOOP("CaseWords",
                       "A file lists this Unknown operation, but a column that was not read may mark it as declined."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "Check the row, then resolve the operation. For later files, map or ignore the column.")},
    {"report_contradicted", QT_TRANSLATE_NOOP("CaseWords", "Pending, then not found"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider reported it as pending and now cannot find it."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "Get the outcome from the provider, then resolve it. Until then it stays Unknown.")},
    {"chargeback_reversed", QT_TRANSLATE_NOOP("CaseWords", "Chargeback reversed"),
     QT_TRANSLATE_NOOP("CaseWords", "A chargeback that was posted has been reversed."),
     QT_TRANSLATE_NOOP("CaseWords", "Post the difference to return the money.")},
    {"chargeback_shortfall", QT_TRANSLATE_NOOP("CaseWords", "Chargeback not covered"),
     QT_TRANSLATE_NOOP("CaseWords",
                       "The credited account had too little for a chargeback. The rest was debited to suspense."),
     QT_TRANSLATE_NOOP("CaseWords", "A suspense case has replaced this one.")},
    {"suspense", QT_TRANSLATE_NOOP("CaseWords", "Money in suspense"),
     QT_TRANSLATE_NOOP("CaseWords", "This amount was posted to suspense and has no owner yet."),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "Find whose it is, and move it to that account or to losses. A negative amount is debited to them.")},
    {"debt", QT_TRANSLATE_NOOP("CaseWords", "Debt"),
     QT_TRANSLATE_NOOP("CaseWords", "An account could not cover what the provider took back, and owes this amount."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "Its next credits pay the debt and resolve this case. Write it off if none will come.")},
    {"unexpected_dispute", QT_TRANSLATE_NOOP("CaseWords", "Unexpected dispute"),
     QT_TRANSLATE_NOOP("CaseWords",
                       "An event reports a dispute that names no payment here, or has an unreadable amount."),
     QT_TRANSLATE_NOOP("CaseWords", "Look it up at the provider. If it concerns a payment here, record the dispute on "
                                    "that payment. Then close the case.")},
    {"dispute_contradicted", QT_TRANSLATE_NOOP("CaseWords", "Dispute lost after a win"),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "The provider reported a dispute as won, and later as lost or open again. The win is still posted."),
     QT_TRANSLATE_NOOP("CaseWords", "Ask the provider which is right. If it took the money again, post the difference. "
                                    "Otherwise close the case.")},
    {"voided_failure", QT_TRANSLATE_NOOP("CaseWords", "Failed by a voided file"),
     QT_TRANSLATE_NOOP("CaseWords",
                       "This payment or its refund was failed on the evidence of a file that is now voided."),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "Import the corrected file, which opens a case if the money moved after all. Then close this case.")},
    {"capture_mismatch", QT_TRANSLATE_NOOP("CaseWords", "Capture amount mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider captured a different amount than requested."),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "If the payment is Unknown, resolve it with the charged amount. If it is Completed, post the difference.")},
    {"capture_contradicted", QT_TRANSLATE_NOOP("CaseWords", "Capture outcome mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider's capture outcome contradicts the ledger."),
     QT_TRANSLATE_NOOP("CaseWords", "Confirm with the provider, then post the difference.")},
    {"capture_in_doubt", QT_TRANSLATE_NOOP("CaseWords", "Capture in doubt"),
     QT_TRANSLATE_NOOP("CaseWords", "A capture may have been made before a restore, and cannot be accepted now."),
     QT_TRANSLATE_NOOP("CaseWords", "Check the payment at the provider, and import its settlement file. Closing the "
                                    "case lets the merchant retry.")},
    {"cancellation_mismatch", QT_TRANSLATE_NOOP("CaseWords", "Cancellation amount mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider canceled a different amount than was authorized."),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "Ask the provider whether it still holds or has charged any money. Resolve the payment if it is Unknown.")},
    {"cancellation_contradicted", QT_TRANSLATE_NOOP("CaseWords", "Cancellation outcome mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider's cancellation outcome contradicts the payment's status."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "Confirm with the provider. If a completed payment was not charged, post the difference.")},
    {"cancellation_in_doubt", QT_TRANSLATE_NOOP("CaseWords", "Cancellation in doubt"),
     QT_TRANSLATE_NOOP("CaseWords", "A cancellation may have been made before a restore, and cannot be accepted now."),
     QT_TRANSLATE_NOOP("CaseWords", "Check the payment at the provider. Closing the case lets the merchant retry.")},
    {"late_authorization", QT_TRANSLATE_NOOP("CaseWords", "Unexpected authorization"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider holds money for a payment that failed, or that Tekil does not know."),
     QT_TRANSLATE_NOOP("CaseWords", "Cancel the authorization at the provider, then close the case.")},
    {"withdrawal_mismatch", QT_TRANSLATE_NOOP("CaseWords", "Withdrawal amount mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider reports a different amount for a withdrawal."),
     QT_TRANSLATE_NOOP("CaseWords", "Resolve the withdrawal if it is Unknown, then post the difference.")},
    {"withdrawal_contradicted", QT_TRANSLATE_NOOP("CaseWords", "Withdrawal outcome mismatch"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider's withdrawal outcome contradicts the ledger."),
     QT_TRANSLATE_NOOP("CaseWords", "Confirm with the provider, then post the difference.")},
    {"withdrawal_in_doubt", QT_TRANSLATE_NOOP("CaseWords", "Withdrawal in doubt"),
     QT_TRANSLATE_NOOP("CaseWords", "A withdrawal may have been paid before a restore, and cannot be accepted now."),
     QT_TRANSLATE_NOOP(
         "CaseWords",
         "Check it at the provider, and import its settlement file. Closing the case lets the merchant retry.")},
    {"unexpected_withdrawal", QT_TRANSLATE_NOOP("CaseWords", "Unrequested withdrawal"),
     QT_TRANSLATE_NOOP("CaseWords", "The provider reports a withdrawal or a return that Tekil did not request."),
     QT_TRANSLATE_NOOP("CaseWords",
                       "Find out who requested it at the provider. If the money moved, post the difference.")},
}};

QString translated(const char* text)
{
    return QCoreApplication::translate("CaseWords", text);
}

} // namespace

CaseWords caseWords(const QString& kind)
{
    const auto* known = std::find_if(kKinds.begin(), kKinds.end(),
                                     [&](const Kind& one) { return kind == QLatin1StringView(one.kind); });
    if (known == kKinds.end())
        return {kind, kind, {}};
    return {translated(known->name), translated(known->sentence), translated(known->whatToDo)};
}

QStringList knownCases()
{
    QStringList kinds;
    for (const Kind& one : kKinds)
        kinds << QString::fromLatin1(one.kind);
    return kinds;
}

} // namespace tekil::ui::cases

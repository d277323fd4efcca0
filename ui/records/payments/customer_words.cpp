// No word of engines, proofs or providers' codes: the bank confirmed it, or it has not.
#include "ui/records/payments/customer_words.h"

#include <QTranslator>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr const char* kProcessing = QT_TRANSLATE_NOOP(
    "CustomerWords", "Your payment of %1 is being processed. Please do not pay again.");
constexpr const char* kAwaiting = QT_TRANSLATE_NOOP(
    "CustomerWords", "We have not received your payment of %1 yet. You can finish it on the payment page.");
constexpr const char* kHeld = QT_TRANSLATE_NOOP("CustomerWords",
                                                "%1 is on hold for your order. You have not been charged yet.");
constexpr const char* kCanceled = QT_TRANSLATE_NOOP(
    "CustomerWords",
    "Your payment of %1 was canceled, and you were not charged. Your bank may take a few days to release a hold.");
constexpr const char* kChecked = QT_TRANSLATE_NOOP(
    "CustomerWords",
    "We are confirming your payment of %1 with the bank. Please do not pay again; we will let you know the result.");
constexpr const char* kUnknown = QT_TRANSLATE_NOOP(
    "CustomerWords",
    "The bank has not confirmed your payment of %1 yet. Please do not pay again; we will let you know the result.");
constexpr const char* kFailed = QT_TRANSLATE_NOOP("CustomerWords",
                                                  "Your payment of %1 did not go through, and you were not charged.");
constexpr const char* kPaidOtherwise = QT_TRANSLATE_NOOP(
    "CustomerWords", "This attempt to pay %1 did not go through. Another payment of %2 paid the invoice on %3.");
constexpr const char* kRetried = QT_TRANSLATE_NOOP("CustomerWords",
                                                   "This attempt to pay %1 did not go through. Another payment for the "
                                                   "invoice is under way, so please do not pay again.");
constexpr const char* kDisputed = QT_TRANSLATE_NOOP("CustomerWords",
                                                    "A dispute about it is open, and has not been decided.");
constexpr const char* kLateRefunded = QT_TRANSLATE_NOOP(
    "CustomerWords",
    "Your payment of %1 did not go through. The bank charged it anyway, and has refunded that charge.");
constexpr const char* kLateCharged = QT_TRANSLATE_NOOP(
    "CustomerWords",
    "Your payment of %1 was recorded as failed, but the bank reported a charge. Please do not pay again.");
constexpr const char* kCharged = QT_TRANSLATE_NOOP("CustomerWords", "Your payment of %1 was charged on %2.");
constexpr const char* kBackWhole = QT_TRANSLATE_NOOP(
    "CustomerWords", "Your payment of %1 was charged on %2 and has been refunded in full.");
constexpr const char* kBackPart = QT_TRANSLATE_NOOP("CustomerWords",
                                                    "Your payment of %1 was charged on %2, and %3 has been refunded.");
constexpr const char* kBackUnderWay = QT_TRANSLATE_NOOP(
    "CustomerWords", "Your payment of %1 was charged on %2. A refund of %3 is being processed.");
constexpr const char* kRequested = QT_TRANSLATE_NOOP("CustomerWords", "The original amount was %1.");
constexpr const char* kSurcharge = QT_TRANSLATE_NOOP("CustomerWords",
                                                     "The charge includes a surcharge of %1 for instalments.");
constexpr const char* kChargedBack = QT_TRANSLATE_NOOP("CustomerWords",
                                                       "Your bank has returned %1 to you after a dispute.");
constexpr const char* kTwiceDue = QT_TRANSLATE_NOOP(
    "CustomerWords", "You were charged twice. The extra charge of %1 has not been refunded yet.");
constexpr const char* kTwiceRefunding = QT_TRANSLATE_NOOP(
    "CustomerWords", "You were charged twice. A refund of the extra charge of %1 is being processed.");
constexpr const char* kTwiceRefunded = QT_TRANSLATE_NOOP(
    "CustomerWords", "You were charged twice. The extra charge of %1 has been refunded.");
constexpr const char* kTwiceReported = QT_TRANSLATE_NOOP("CustomerWords",
                                                         "The bank also reported an extra charge of %1.");
constexpr const char* kRefunding = QT_TRANSLATE_NOOP("CustomerWords", "A refund of %1 is being processed.");
constexpr const char* kRefundFailed = QT_TRANSLATE_NOOP(
    "CustomerWords", "A refund of %1 did not go through. We are looking into it, and will let you know the result.");

// The window's own translator speaks one language only.
const QTranslator& turkish()
{
    static const auto* const words = [] {
        auto* read = new QTranslator;
        [[maybe_unused]] const bool found = read->load(u":/translations/tekil_tr.qm"_s);
        return read;
    }();
    return *words;
}

QString in(Language language, const char* text)
{
    const QString translated = language == Language::Turkish ? turkish().translate("CustomerWords", text) : QString();
    return translated.isEmpty() ? QString::fromUtf8(text) : translated;
}

const char* extraChargeSentence(ExtraCharge::Status status)
{
    switch (status) {
    case ExtraCharge::Status::Due: return kTwiceDue;
    case ExtraCharge::Status::Refunding:
    case ExtraCharge::Status::RefundUnknown: return kTwiceRefunding;
    case ExtraCharge::Status::ChargedBack:
    case ExtraCharge::Status::Refunded: return kTwiceRefunded;
    case ExtraCharge::Status::Closed: break;
    }
    return kTwiceReported;
}

QStringList outcomeSentences(const PaymentRecord& record, const Formatter& words)
{
    const Language language = words.language();
    const auto with = [&](const char* text, std::int64_t minor) {
        return in(language, text).arg(words.money(minor, record.exponent, record.currency));
    };
    const PaymentCost& cost = record.cost;
    // The provider's report and the ledger contradict each other: nothing is promised before an operator has looked.
    // Money in suspense is the shop's own matter.
    if (std::ranges::any_of(record.cases, [&record](const Case& one) {
            return one.isOpen && one.kind != u"suspense"
                   && std::ranges::count(record.extraCharges, one.id, &ExtraCharge::caseId) == 0;
        }))
        return {with(kChecked, record.amountMinor)};
    if (record.status() == Shape::AwaitingCustomer || record.status() == Shape::Authorized)
        return {with(record.status() == Shape::Authorized ? kHeld : kAwaiting, record.amountMinor)};
    if (record.shownStatus == u"CorrectedCompleted")
        return {with(kCharged, record.effectiveMinor).arg(words.date(record.completedUs))};
    if ((record.state == PaymentState::Failed || record.shownStatus == u"CorrectedFailed") && cost.extraCharges == 0) {
        if (!openEvidence(record).isEmpty())
            return {with(kChecked, record.amountMinor)};
        if (const std::optional<Operation>& other = record.invoicePayment)
            return {other->merchantStatus != u"Completed"
                        ? with(kRetried, record.amountMinor)
                        : with(kPaidOtherwise, record.amountMinor)
                              .arg(words.money(other->effectiveMinor, other->exponent, other->currency),
                                   words.date(other->completedUs))};
    }
    if (record.status() == Shape::Canceled && cost.extraCharges == 0)
        return {with(kCanceled, record.amountMinor)};
    if (!isEnd(record.state))
        return {with(record.state == PaymentState::Unknown ? kUnknown : kProcessing, record.amountMinor)};
    if (record.state == PaymentState::Failed && cost.extraCharges > 0)
        return {with(cost.hasUnrefundedExtra() ? kLateCharged : kLateRefunded, record.amountMinor)};
    if (record.state == PaymentState::Failed || cost.chargedMinor <= 0)
        return {with(kFailed, record.amountMinor)};
    const char* text = cost.refundedMinor >= cost.chargedMinor ? kBackWhole
                       : cost.refundedMinor > 0                ? kBackPart
                       : cost.refundHeldMinor > 0              ? kBackUnderWay
                                                               : kCharged;
    QStringList sentences{with(text, cost.chargedMinor).arg(words.date(record.completedUs))};
    if (text == kBackPart || text == kBackUnderWay)
        sentences[0] = sentences[0].arg(words.money(text == kBackPart ? cost.refundedMinor : cost.refundHeldMinor,
                                                    record.exponent, record.currency));
    if (text == kBackPart && cost.refundHeldMinor > 0)
        sentences << with(kRefunding, cost.refundHeldMinor);
    if (cost.failedRefundMinor > 0)
        sentences << with(kRefundFailed, cost.failedRefundMinor);
    if (cost.adjustedMinor == 0 && cost.chargedMinor > record.amountMinor)
        sentences.insert(1, with(kSurcharge, cost.chargedMinor - record.amountMinor));
    else if (cost.chargedMinor != record.amountMinor)
        sentences << with(kRequested, record.amountMinor);
    if (cost.chargedBackMinor > cost.disputedMinor)
        sentences << with(kChargedBack, cost.chargedBackMinor - cost.disputedMinor);
    if (cost.isDisputed)
        sentences << in(language, kDisputed);
    return sentences;
}

} // namespace

QString customerSentence(const PaymentRecord& record, Language language)
{
    const Formatter words(language, formatter().zone());
    QStringList sentences = outcomeSentences(record, words);
    for (const ExtraCharge& charge : record.extraCharges) {
        const char* text = extraChargeSentence(charge.status);
        if (record.state == PaymentState::Failed && text != kTwiceRefunding)
            continue;
        sentences << in(language, record.state == PaymentState::Failed ? kRefunding : text)
                         .arg(words.money(charge.amount.minor, charge.amount.exponent, charge.amount.currency));
    }
    return sentences.join(u' ');
}

} // namespace tekil::ui::payments

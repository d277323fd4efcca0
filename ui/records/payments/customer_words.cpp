// No word of engines, proofs or providers' codes: the bank confirmed it, or it has not.
#include "ui/records/payments/customer_words.h"

#include <QTranslator>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr const char* kProcessing = QT_TRANSLATE_NOOP(
    "CustomerWords", "Your payment of %1 is being processed. Please do not pay again.");
constexpr const char* kChecked = QT_TRANSLATE_NOOP(
    "CustomerWords",
    "We are confirming your payment of %1 with the bank. Please do not pay again; we will let you know the result.");
constexpr const char* kUnknown = QT_TRANSLATE_NOOP(
    "CustomerWords",
    "The bank has not confirmed your payment of %1 yet. Please do not pay again; we will let you know the result.");
constexpr const char* kFailed = QT_TRANSLATE_NOOP("CustomerWords",
                                                  "Your payment of %1 did not go through, and you were not charged.");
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

} // namespace

QString customerSentence(const PaymentRecord& record, Language language)
{
    const Formatter words(language, formatter().zone());
    const auto money = [&](std::int64_t minor) { return words.money(minor, record.exponent, record.currency); };
    // The bank's word and the books contradict each other: nothing is promised before people have looked.
    if (std::any_of(record.cases.begin(), record.cases.end(), [](const Case& one) { return one.isOpen; }))
        return in(language, kChecked).arg(money(record.amountMinor));
    if (const auto late = std::ranges::find(record.cases, u"late_capture"_s, &Case::kind); late != record.cases.end())
        return in(language, late->isRefunded ? kLateRefunded : kLateCharged).arg(money(record.amountMinor));
    switch (record.state) {
    case PaymentState::Processing: return in(language, kProcessing).arg(money(record.amountMinor));
    case PaymentState::Unknown: return in(language, kUnknown).arg(money(record.amountMinor));
    case PaymentState::Failed: return in(language, kFailed).arg(money(record.amountMinor));
    case PaymentState::Completed: break;
    }
    const char* text = record.refundedMinor >= record.chargedMinor ? kBackWhole
                       : record.refundedMinor > 0                  ? kBackPart
                       : record.refundHeldMinor > 0                ? kBackUnderWay
                                                                   : kCharged;
    QString told = in(language, text).arg(money(record.chargedMinor), words.date(record.completedUs));
    if (text == kBackPart)
        told = told.arg(money(record.refundedMinor));
    if (text == kBackUnderWay)
        told = told.arg(money(record.refundHeldMinor));
    return told;
}

} // namespace tekil::ui::payments

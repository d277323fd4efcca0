#include "ui/pages/books/reconciliation/clearing/clearing_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace tekil::ui::reconciliation {

namespace {

struct ItemKind {
    const char* code;
    Shape shape;
    const char* name;
    const char* sentence;
};

constexpr auto kItemKinds = std::to_array<ItemKind>({
    {"charge", Shape::Waiting, QT_TRANSLATE_NOOP("ClearingWords", "Charge not reported"),
     QT_TRANSLATE_NOOP("ClearingWords", "No settlement report lists this charge yet.")},
    {"refund", Shape::Waiting, QT_TRANSLATE_NOOP("ClearingWords", "Refund not reported"),
     QT_TRANSLATE_NOOP("ClearingWords", "No settlement report lists this refund yet.")},
    {"dispute", Shape::Waiting, QT_TRANSLATE_NOOP("ClearingWords", "Dispute not reported"),
     QT_TRANSLATE_NOOP("ClearingWords", "This dispute is posted, but no settlement report lists it yet.")},
    {"withdrawal", Shape::Waiting, QT_TRANSLATE_NOOP("ClearingWords", "Withdrawal not reported"),
     QT_TRANSLATE_NOOP("ClearingWords", "No settlement report lists this withdrawal or its return as it is posted.")},
    {"reported", Shape::Waiting, QT_TRANSLATE_NOOP("ClearingWords", "Not paid out"),
     QT_TRANSLATE_NOOP(
         "ClearingWords",
         "This report lists money that is in no payout yet. Payouts are taken to pay the oldest reports first.")},
    {"payout", Shape::Waiting, QT_TRANSLATE_NOOP("ClearingWords", "Payout expected"),
     QT_TRANSLATE_NOOP("ClearingWords", "No bank statement shows this payout yet.")},
    {"payout_difference", Shape::Warning, QT_TRANSLATE_NOOP("ClearingWords", "Payout difference"),
     QT_TRANSLATE_NOOP("ClearingWords", "The bank account received a different amount than the provider paid out.")},
    {"unmatched_line", Shape::Warning, QT_TRANSLATE_NOOP("ClearingWords", "Not in the ledger"),
     QT_TRANSLATE_NOOP("ClearingWords", "A report lists money that the ledger does not have. Resolve its case.")},
    {"booking", Shape::Warning, QT_TRANSLATE_NOOP("ClearingWords", "Posted difference"),
     QT_TRANSLATE_NOOP("ClearingWords", "Operators posted this difference, and no report or payout has settled it.")},
    {"conversion", Shape::Warning, QT_TRANSLATE_NOOP("ClearingWords", "Currency conversion"),
     QT_TRANSLATE_NOOP(
         "ClearingWords",
         "The provider settled this payment in another currency. If this stays open, post a journal entry.")},
    {"unreported_payout", Shape::Warning, QT_TRANSLATE_NOOP("ClearingWords", "Report missing"),
     QT_TRANSLATE_NOOP("ClearingWords", "Payouts differ from what the imported reports list. Import the missing "
                                        "reports, or post an opening balance.")},
    {"balance", Shape::Waiting, QT_TRANSLATE_NOOP("ClearingWords", "Balance at the provider"),
     QT_TRANSLATE_NOOP("ClearingWords", "An opening balance and later reports that are in no payout yet.")},
    {"journal", Shape::Warning, QT_TRANSLATE_NOOP("ClearingWords", "Journal entry"),
     QT_TRANSLATE_NOOP("ClearingWords",
                       "A journal entry ended an item that has since been settled. Reverse that entry.")},
});

const ItemKind* itemKindOf(const QString& code)
{
    const auto* found = std::ranges::find_if(kItemKinds,
                                             [&](const ItemKind& kind) { return code == QLatin1String(kind.code); });
    return found == kItemKinds.end() ? nullptr : found;
}

} // namespace

StateWord clearingKindWord(const QString& kind)
{
    const ItemKind* known = itemKindOf(kind);
    return known ? StateWord{known->shape, QCoreApplication::translate("ClearingWords", known->name), kind}
                 : StateWord{Shape::Warning, kind, kind};
}

QString clearingKindSentence(const QString& kind)
{
    const ItemKind* known = itemKindOf(kind);
    return known ? QCoreApplication::translate("ClearingWords", known->sentence) : QString();
}

} // namespace tekil::ui::reconciliation

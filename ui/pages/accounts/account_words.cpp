// Every code that rows can hold has words; one that is not known is shown as it is written.
#include "ui/pages/accounts/account_words.h"

#include "ui/records/days/account_names.h"
#include "ui/records/overview/overview_words.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QCoreApplication>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

// Ten a second: from here on postings begin to wait for each other on a plain account's one row.
constexpr std::int64_t kHotAMinute = 600;

struct Words {
    Q_DECLARE_TR_FUNCTIONS(AccountWords)
};

QString money(const QString& minor, const AccountRecord& record)
{
    return overview::totalText(minor, record.exponent) + u' ' + record.currency;
}

QString modeSentence(const AccountRecord& record)
{
    const bool overdraws = record.mayOverdraw;
    switch (record.mode) {
    case PostingMode::Plain: break;
    case PostingMode::Sharded: return Words::tr("%1 shards, no overdraft").arg(record.shards);
    case PostingMode::AppendOnly:
        return record.unfoldedMinor == 0
                   ? Words::tr("append-only, all credits consolidated")
                   : Words::tr("append-only, %1 not yet consolidated")
                         .arg(formatter().money(record.unfoldedMinor, record.exponent, record.currency));
    }
    return overdraws ? Words::tr("standard account, overdraft allowed") : Words::tr("standard account, no overdraft");
}

} // namespace

QString kindWord(const QString& kind)
{
    if (kind == u"customer"_s)
        return Words::tr("customer");
    if (kind == u"merchant"_s)
        return Words::tr("merchant");
    if (kind == u"system"_s)
        return Words::tr("system");
    return kind;
}

QString statusWord(const QString& status)
{
    if (status == u"open"_s)
        return Words::tr("open");
    if (status == u"closed"_s)
        return Words::tr("closed");
    return status;
}

QString entryWord(const QString& kind)
{
    static const QHash<QString, const char*> words{
        {u"charge"_s, QT_TRANSLATE_NOOP("AccountWords", "charge")},
        {u"top_up"_s, QT_TRANSLATE_NOOP("AccountWords", "top-up")},
        {u"funding"_s, QT_TRANSLATE_NOOP("AccountWords", "funding")},
        {u"reversal"_s, QT_TRANSLATE_NOOP("AccountWords", "refund")},
        {u"resolution"_s, QT_TRANSLATE_NOOP("AccountWords", "resolution")},
        {u"transfer"_s, QT_TRANSLATE_NOOP("AccountWords", "transfer")},
        {u"withdrawal"_s, QT_TRANSLATE_NOOP("AccountWords", "withdrawal")},
        {u"withdrawal_return"_s, QT_TRANSLATE_NOOP("AccountWords", "returned withdrawal")},
        {u"adjustment"_s, QT_TRANSLATE_NOOP("AccountWords", "adjustment")},
        {u"chargeback"_s, QT_TRANSLATE_NOOP("AccountWords", "chargeback")},
        {u"dispute_won"_s, QT_TRANSLATE_NOOP("AccountWords", "dispute won")},
        {u"refund_failure"_s, QT_TRANSLATE_NOOP("AccountWords", "failed refund")},
        {u"fee"_s, QT_TRANSLATE_NOOP("AccountWords", "provider fee")},
        {u"void"_s, QT_TRANSLATE_NOOP("AccountWords", "voided file")},
        {u"debt"_s, QT_TRANSLATE_NOOP("AccountWords", "debt")},
        {u"suspense"_s, QT_TRANSLATE_NOOP("AccountWords", "move from suspense")},
        {u"payout"_s, QT_TRANSLATE_NOOP("AccountWords", "payout")},
        {u"write_off"_s, QT_TRANSLATE_NOOP("AccountWords", "write-off")},
        {u"conversion"_s, QT_TRANSLATE_NOOP("AccountWords", "currency conversion")},
        {u"rounding"_s, QT_TRANSLATE_NOOP("AccountWords", "rounding")},
        {u"financing"_s, QT_TRANSLATE_NOOP("AccountWords", "top-up or loan")},
        {u"other_traffic"_s, QT_TRANSLATE_NOOP("AccountWords", "other system")},
        {u"bank_entry"_s, QT_TRANSLATE_NOOP("AccountWords", "bank entry")},
        {u"journal"_s, QT_TRANSLATE_NOOP("AccountWords", "journal entry")}};
    return words.contains(kind) ? Words::tr(words.value(kind)) : kind;
}

QString nameOf(const AccountName& account)
{
    if (account.kind == u"system"_s)
        return account.provider.isEmpty() ? purposeName(account.purpose)
                                          : purposeName(account.purpose) + u' ' + account.provider;
    if (account.purpose == u"collection"_s && !account.owner.isEmpty())
        return collectionName(account.owner);
    return account.owner.isEmpty() ? u"–"_s : account.owner;
}

QString headlineOf(const AccountRecord& record)
{
    const QString name = nameOf({record.id, record.owner, record.kind, record.purpose, record.provider});
    return u"%1 %2 · %3 · %4"_s.arg(kindWord(record.kind), name, record.currency, modeSentence(record));
}

QString marksOf(const AccountRecord& record)
{
    QStringList marks;
    if (record.postingsLastMinute >= kHotAMinute)
        marks << Words::tr("hot, %1 postings", "how many a second")
                     .arg(overview::rateOf(record.postingsLastMinute, 60).text());
    if (!record.isOpen)
        marks << (record.closedUs == 0 ? Words::tr("closed")
                                       : Words::tr("closed since %1").arg(formatter().date(record.closedUs)));
    return marks.join(u" · "_s);
}

QString holdsOf(const AccountRecord& record)
{
    if (record.held.isEmpty())
        return Words::tr("none");
    const QString count = formatter().count(record.held.size());
    return (record.moreHeld ? Words::tr("more than %1").arg(count) : count) + u" · "_s
           + formatter().money(record.reservedMinor, record.exponent, record.currency);
}

StateWord reasonOf(const Hold& hold, std::int64_t nowUs)
{
    if (hold.holder == u"case"_s)
        return {Shape::Warning, Words::tr("In doubt, and held until its case ends"), hold.holder};
    StateWord reason = ui::statusWord(hold.status);
    if (hold.status == u"Unknown"_s)
        reason.word = Words::tr("Unknown for %1: %2 (%3)", "an age, a reason, a provider")
                          .arg(formatter().age(nowUs - hold.createdUs), payments::reasonInShort(hold.unknownReason),
                               hold.provider);
    else if (hold.authorizedUntilUs > 0)
        reason.word = Words::tr("Authorized until %1").arg(formatter().date(hold.authorizedUntilUs));
    else if (hold.status == u"Processing"_s)
        reason.word = Words::tr("Processing at %1", "a provider").arg(hold.provider);
    if (hold.holder != u"payment"_s)
        reason.word = (hold.holder == u"refund"_s ? Words::tr("Refund") : Words::tr("Withdrawal")) + u" · "_s
                      + reason.word;
    return reason;
}

QString entriesText(std::int64_t entries)
{
    // Only one is one, in either language.
    return Words::tr("%1 entries", nullptr, entries == 1 ? 1 : 2).arg(formatter().count(entries));
}

CheckState checkStateOf(const AccountRecord& record)
{
    if (record.check.isProblem)
        return CheckState::Wrong;
    if (record.check.minor.isEmpty())
        return CheckState::TooMany;
    if (record.check.minor == record.postedMinor)
        return CheckState::Equal;
    return record.check.fromFirst ? CheckState::Wrong : CheckState::Unsure;
}

QString checkSentence(const AccountRecord& record)
{
    const QString stored = money(record.postedMinor, record);
    switch (checkStateOf(record)) {
    case CheckState::Equal: return Words::tr("The entries add up to the stored balance");
    case CheckState::Wrong:
        return record.check.minor.isEmpty() || record.check.minor == record.postedMinor
                   ? Words::tr("Out of balance: the stored balance %1 does not match the entries").arg(stored)
                   : Words::tr("The stored balance %1 does not match the sum of entries, %2")
                         .arg(stored, money(record.check.minor, record));
    case CheckState::Unsure: return Words::tr("Recalculating the balance");
    case CheckState::TooMany: return Words::tr("Not checked: no engine has verified this account recently");
    }
    return {};
}

QString checkNote(const AccountRecord& record)
{
    if (checkStateOf(record) == CheckState::TooMany)
        return {};
    return Words::tr("%1 checked at %2", "entries, and when")
        .arg(entriesText(record.check.entries), formatter().shortTime(record.check.checkedUs));
}

QString sentenceOf(AsOfProblem problem)
{
    switch (problem) {
    case AsOfProblem::NotAMoment: return Words::tr("Enter a date, with an optional time: 2026-03-04 14:00.");
    case AsOfProblem::InTheFuture: return Words::tr("This date is in the future.");
    }
    return {};
}

} // namespace tekil::ui::ledger

#include "ui/records/actions/day_words.h"

#include "ui/toolkit/widgets/text/day.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

namespace {

struct DayWords {
    Q_DECLARE_TR_FUNCTIONS(DayWords)
};

} // namespace

QString dayText(const QString& isoDay)
{
    const QDate day = QDate::fromString(isoDay, Qt::ISODate);
    return day.isValid() ? Formatter(formatter().language(), QTimeZone::utc()).date(dayStartUs(day, QTimeZone::utc()))
                         : isoDay;
}

QString dayCloseProgress(const QJsonObject& progress)
{
    if (progress.isEmpty())
        return {};
    const QString entries = formatter().count(progress[u"entries"].toInteger());
    if (!progress[u"account_id"].isNull())
        return DayWords::tr("Closing. Entries summed: %1. Totals stored up to account %2 of %3.")
            .arg(entries, QString::number(progress[u"account_id"].toInteger()),
                 QString::number(progress[u"last_account_id"].toInteger()));
    const std::int64_t untilUs = progress[u"until_us"].toInteger();
    return DayWords::tr("Closing. Entries summed: %1, up to %2.")
        .arg(entries, formatter().date(untilUs) + u' ' + formatter().shortTime(untilUs));
}

QString withLedgerDay(const QString& kind, const QString& ledgerDay)
{
    return ledgerDay.isEmpty()
               ? kind
               : DayWords::tr("%1, for %2", "an entry's kind and its ledger day").arg(kind, dayText(ledgerDay));
}

QString dayItemTitle(const QString& kind)
{
    static const QHash<QString, const char*> titles{
        {u"missing_file"_s, QT_TRANSLATE_NOOP("DayWords", "Missing file")},
        {u"held_file"_s, QT_TRANSLATE_NOOP("DayWords", "Held file")},
        {u"quarantined_file"_s, QT_TRANSLATE_NOOP("DayWords", "Quarantined file")},
        {u"unknown_payment"_s, QT_TRANSLATE_NOOP("DayWords", "Unknown payment")},
        {u"unknown_refund"_s, QT_TRANSLATE_NOOP("DayWords", "Unknown refund")},
        {u"unknown_withdrawal"_s, QT_TRANSLATE_NOOP("DayWords", "Unknown withdrawal")},
        {u"late_payout"_s, QT_TRANSLATE_NOOP("DayWords", "Late payout")},
        {u"bank_difference"_s, QT_TRANSLATE_NOOP("DayWords", "Bank lines not posted")},
        {u"suggested_deposit"_s, QT_TRANSLATE_NOOP("DayWords", "Suggested deposit")},
        {u"unmatched_deposit"_s, QT_TRANSLATE_NOOP("DayWords", "Unmatched deposit")},
        {u"missing_statement"_s, QT_TRANSLATE_NOOP("DayWords", "Missing statement")},
        {u"case"_s, QT_TRANSLATE_NOOP("DayWords", "Open case")},
        {u"suspense"_s, QT_TRANSLATE_NOOP("DayWords", "Suspense")},
        {u"debt"_s, QT_TRANSLATE_NOOP("DayWords", "Debt")},
        {u"clearing"_s, QT_TRANSLATE_NOOP("DayWords", "Clearing")}};
    return titles.contains(kind) ? DayWords::tr(titles.value(kind)) : kind;
}

QVector<ChangeRow> dayCloseRows(const QJsonObject& effect)
{
    const QJsonObject close = effect[u"close"_s].toObject();
    const QString first = dayText(close[u"firstDay"_s].toString()), last = dayText(close[u"lastDay"_s].toString());
    QVector<ChangeRow> rows{
        {(first == last ? last : first + u" – "_s + last) + u" · "_s + close[u"timeZone"_s].toString(),
         {DayWords::tr("open"), DayWords::tr("closed")}},
        {DayWords::tr("Carried items"), {u"–"_s, formatter().count(close[u"carriedCount"_s].toInteger())}}};
    const QJsonArray groups = effect[u"details"_s][u"carried"_s].toArray();
    QString heading;
    for (const QJsonValue group : groups) {
        const QString note = group[u"by"_s].toString() + u": "_s + group[u"note"_s].toString().simplified();
        if (note != std::exchange(heading, note))
            rows << ChangeRow{note, {}, true};
        const QString amount = group[u"amountMinor"_s].isUndefined()
                                   ? DayWords::tr("carried")
                                   : formatter().money(group[u"amountMinor"_s].toInteger(),
                                                       group[u"exponent"_s].toInt(), group[u"currency"_s].toString());
        rows << ChangeRow{u"%1 (%2)"_s.arg(dayItemTitle(group[u"kind"_s].toString()),
                                           formatter().count(group[u"count"_s].toInteger())),
                          {QString(), amount},
                          false,
                          true};
    }
    return rows;
}

QStringList dayCloseNotes(const QJsonObject& effect)
{
    if (!effect[u"close"_s][u"isFirst"_s].toBool())
        return {};
    return {DayWords::tr("This is the first close. All earlier entries become its opening balances, and earlier days "
                         "cannot be closed separately.")};
}

} // namespace tekil::ui::actions

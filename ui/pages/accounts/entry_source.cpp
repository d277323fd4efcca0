// Scope and cursor become fragments of the list statement; rows become cells.
#include "ui/pages/accounts/entry_source.h"

#include "sql_console.h"
#include "ui/pages/accounts/account_words.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>

#include <cstdlib>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

QVector<Column> entryColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("EntryColumns", text); };
    QVector<Column> columns{
        {u"time"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Time")), ColumnKind::Time, 172, false, true, false},
        {u"entry"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Entry")), ColumnKind::Text, 160},
        {u"payment"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Record")), ColumnKind::Id, 88},
        {u"reference"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Invoice or reference")), ColumnKind::Text, 160},
        {u"other"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Counterparty")), ColumnKind::Text, 200},
        {u"debit"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Debit")), ColumnKind::Money, 108},
        {u"credit"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Credit")), ColumnKind::Money, 108},
        {u"balance"_s, word(QT_TRANSLATE_NOOP("EntryColumns", "Balance")), ColumnKind::Money, 116, false, false, false},
    };
    columns[2].dropOrder = 1;
    return columns;
}

QString LedgerScope::text() const
{
    return u"%1 %2"_s.arg(accountId).arg(untilUs);
}

LedgerScope LedgerScope::fromText(const QString& text)
{
    return {text.section(u' ', 0, 0).toLongLong(), text.section(u' ', 1, 1).toLongLong()};
}

std::optional<QVector<Query>> EntrySource::queriesFor(const PageRequest& request) const
{
    const LedgerScope scope = LedgerScope::fromText(request.query.filter);
    ListQuery list(sql::console::ledger::entries);
    list.value(u":account_id"_s, qlonglong(scope.accountId));
    if (scope.untilUs != 0)
        list.where(u"until"_s, {{u":until_us"_s, qlonglong(scope.untilUs)}});
    return QVector<Query>{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s, u":cursor_line"_s})};
}

RecordRow EntrySource::rowOf(const Row& row) const
{
    const std::int64_t moved = row.int64(5);
    const auto exponent = static_cast<int>(row.int64(7));
    const QString currency = row.text(6);
    // The smallest number has no opposite of 64 bits; no posting can be that large, and it is shown signed if one is.
    const std::int64_t most = moved == INT64_MIN ? moved : std::abs(moved);
    const auto amount = QVariant::fromValue(Amount{most, exponent, currency});
    QString other = u"–"_s;
    if (row.int64(9) == 1)
        other = u"%1 %2"_s.arg(row.int64(10))
                    .arg(nameOf({row.int64(10), row.text(11), row.text(14), row.text(15), row.text(16)}));
    else if (row.int64(9) > 1)
        other = tr("%n accounts", nullptr, static_cast<int>(row.int64(9)));
    RecordRow record;
    record.id = u"%1/%2"_s.arg(row.text(0)).arg(row.int64(1));
    record.cursor = u"%1 %2 %3"_s.arg(row.int64(2)).arg(row.text(0)).arg(row.int64(1));
    record.cells = {qint64(row.int64(2)),
                    entryWord(row.text(3)),
                    row.isNull(4) ? QVariant() : QVariant(row.text(4)),
                    row.isNull(12) ? QVariant() : QVariant(row.text(12)),
                    other,
                    moved < 0 ? amount : QVariant(),
                    moved > 0 ? amount : QVariant(),
                    QVariant::fromValue(Amount{row.int64(8), exponent, currency}),
                    row.isNull(13) ? row.text(4) : row.text(13)};
    return record;
}

} // namespace tekil::ui::ledger

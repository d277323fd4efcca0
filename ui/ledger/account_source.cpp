// Filter and cursor become fragments of the list statement; rows become cells.
#include "ui/ledger/account_source.h"

#include "sql_console.h"
#include "ui/ledger/account_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

QVector<Column> accountColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("AccountColumns", text); };
    QVector<Column> columns{
        {u"account"_s, word(QT_TRANSLATE_NOOP("AccountColumns", "No.")), ColumnKind::Text, 68, false, true, false},
        {u"owner"_s, word(QT_TRANSLATE_NOOP("AccountColumns", "Owner")), ColumnKind::Text, 152},
        {u"reserved"_s, word(QT_TRANSLATE_NOOP("AccountColumns", "Reserved")), ColumnKind::Money, 84},
        {u"available"_s, word(QT_TRANSLATE_NOOP("AccountColumns", "Available")), ColumnKind::Money, 96, false, false,
         false},
        {u"currency"_s, {}, ColumnKind::Currency, 44, false, false, false},
    };
    columns[0].whole = true;
    columns[1].secondary = true;
    columns[2].dropOrder = 1;
    return columns;
}

std::optional<QVector<Query>> AccountSource::queriesFor(const PageRequest& request) const
{
    const auto parsed = AccountFilter::parse(request.query.filter);
    if (!std::holds_alternative<AccountFilter>(parsed))
        return std::nullopt;
    const AccountFilter& filter = std::get<AccountFilter>(parsed);
    ListQuery list(sql::console::ledger::accounts);
    filter.applyTo(list);
    QVector<Query> queries{paged(list, request, {u":cursor"_s})};
    if (filter.isEmpty() && request.place == PageRequest::Place::Head)
        queries << statement(sql::console::ledger::estimate);
    return queries;
}

RecordRow AccountSource::rowOf(const Row& row) const
{
    const auto exponent = static_cast<int>(row.int64(6));
    const QString currency = row.text(5);
    RecordRow record;
    record.id = QString::number(row.int64(0));
    record.cursor = record.id;
    QString name = nameOf({row.int64(0), row.text(1), row.text(2), row.text(3), row.text(4)});
    if (row.text(9) == u"closed"_s)
        name = tr("closed · %1", "an account's owner").arg(name);
    record.cells = {record.id, name,
                    row.int64(7) == 0 ? QVariant() : QVariant::fromValue(Amount{row.int64(7), exponent, currency}),
                    QVariant::fromValue(Amount{row.int64(8), exponent, currency}), currency};
    return record;
}

} // namespace tekil::ui::ledger

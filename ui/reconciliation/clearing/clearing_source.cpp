#include "ui/reconciliation/clearing/clearing_source.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/reconciliation/clearing/clearing_words.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

QVector<Column> clearingColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("ClearingColumns", text); };
    QVector<Column> columns{
        {u"kind"_s, word(QT_TRANSLATE_NOOP("ClearingColumns", "Item")), ColumnKind::State, 190, true, false, false},
        {u"since"_s, word(QT_TRANSLATE_NOOP("ClearingColumns", "Age")), ColumnKind::Age, 104, true, true, false},
        {u"amount"_s, word(QT_TRANSLATE_NOOP("ClearingColumns", "Amount")), ColumnKind::Money, 108, false, false,
         false},
        {u"currency"_s, {}, ColumnKind::Currency, 44},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("ClearingColumns", "Provider")), ColumnKind::Text, 96},
        {u"reference"_s, word(QT_TRANSLATE_NOOP("ClearingColumns", "Reference")), ColumnKind::Text, 160},
    };
    columns.back().secondary = true;
    columns.back().dropOrder = 1;
    return columns;
}

std::optional<QVector<Query>> ClearingSource::queriesFor(const PageRequest& request) const
{
    ListQuery list(sql::console::reconciliation::clearingItems);
    if (list.has(u"where"_s, request.query.filter))
        list.where(request.query.filter, {});
    return QVector<Query>{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
}

RecordRow ClearingSource::rowOf(const Row& row) const
{
    RecordRow record;
    record.id = row.text(0);
    record.cursor = QString::number(row.int64(1)) + u' ' + record.id;
    record.cells = {QVariant::fromValue(clearingKindWord(row.text(2))),
                    QVariant::fromValue<qint64>(row.int64(1)),
                    QVariant::fromValue(Amount{row.int64(3), static_cast<int>(row.int64(5)), row.text(4)}),
                    row.text(4),
                    row.text(6),
                    row.isNull(7) ? QVariant() : QVariant(row.text(7))};
    return record;
}

} // namespace tekil::ui::reconciliation

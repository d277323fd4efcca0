// The list of payouts as the statement of sql/console/reconciliation gives it.
#include "ui/reconciliation/payouts/payout_source.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/reconciliation/cases/case_words.h"
#include "ui/reconciliation/payouts/payout_record.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

QVector<Column> payoutColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("PayoutColumns", text); };
    QVector<Column> columns{
        {u"state"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Status")), ColumnKind::State, 118, true, false, false},
        {u"day"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Date")), ColumnKind::Text, 94, false, true, false},
        {u"amount"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Amount")), ColumnKind::Money, 108, false, false, false},
        {u"arrived"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Received")), ColumnKind::Money, 108},
        {u"currency"_s, {}, ColumnKind::Currency, 44},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Provider")), ColumnKind::Text, 80},
        {u"reference"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Reference")), ColumnKind::Text, 140},
        {u"merchant"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Merchant no.")), ColumnKind::Text, 100},
        {u"file"_s, word(QT_TRANSLATE_NOOP("PayoutColumns", "Source file")), ColumnKind::Text, 150},
    };
    for (const int second : {5, 6, 7, 8})
        columns[second].secondary = true;
    columns[8].dropOrder = 3;
    columns[7].dropOrder = 2;
    columns[5].dropOrder = 1;
    return columns;
}

void adjustPayoutExport(TableExport& table)
{
    table.useField(u"day"_s, ColumnKind::Text, 1);
}

std::optional<QVector<Query>> PayoutSource::queriesFor(const PageRequest& request) const
{
    ListQuery list(sql::console::reconciliation::payouts);
    if (request.query.filter == kAwaitedPayouts)
        list.where(u"awaited"_s, {});
    else if (request.query.filter == kWrongPayouts)
        list.where(u"wrong"_s, {});
    return QVector<Query>{paged(list, request, {u":cursor_day"_s, u":cursor_id"_s})};
}

RecordRow PayoutSource::rowOf(const Row& row) const
{
    const auto exponent = static_cast<int>(row.int64(5));
    const QString currency = row.text(4);
    const auto text = [&row](int column) { return row.isNull(column) ? QVariant() : QVariant(row.text(column)); };
    RecordRow record;
    record.id = row.text(0);
    record.cursor = row.text(1) + u' ' + record.id;
    record.cells = {QVariant::fromValue(payoutStateWord(row.text(2))),
                    dayWord(row.text(1)),
                    QVariant::fromValue(Amount{row.int64(3), exponent, currency}),
                    row.isNull(6) ? QVariant() : QVariant::fromValue(Amount{row.int64(6), exponent, currency}),
                    currency,
                    row.text(7),
                    text(8),
                    text(9),
                    row.text(10)};
    record.pending = row.boolean(11);
    return record;
}

} // namespace tekil::ui::reconciliation

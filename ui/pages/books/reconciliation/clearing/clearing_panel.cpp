#include "ui/pages/books/reconciliation/clearing/clearing_panel.h"

#include "sql_console.h"
#include "ui/pages/books/reconciliation/clearing/clearing_words.h"
#include "ui/toolkit/db/scoped_list_source.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> clearingColumns()
{
    QVector<Column> columns{
        {u"kind"_s, ClearingPanel::tr("Item"), ColumnKind::State, 190, true, false, false},
        {u"since"_s, ClearingPanel::tr("Age"), ColumnKind::Age, 104, true, true, false},
        {u"amount"_s, ClearingPanel::tr("Amount"), ColumnKind::Money, 108, false, false, false},
        {u"currency"_s, {}, ColumnKind::Currency, 44},
        {u"provider"_s, ClearingPanel::tr("Provider"), ColumnKind::Text, 96},
        {u"reference"_s, ClearingPanel::tr("Reference"), ColumnKind::Text, 160},
    };
    columns.back().secondary = true;
    columns.back().dropOrder = 1;
    return columns;
}

RecordRow clearingRow(const Row& row)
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

} // namespace

ClearingPanel::ClearingPanel(Session* session)
    : ListPage(session, {.id = u"clearing"_s,
                         .columns = clearingColumns,
                         .source = new ScopedListSource(session, sql::console::reconciliation::clearingItems,
                                                        u":cursor_us"_s, clearingRow),
                         .detail = new ClearingDetail(session),
                         .sortColumn = u"since"_s,
                         .order = Qt::AscendingOrder,
                         .scopes = {kAllItems, kUnreportedItems, kUnpaidItems, kDifferenceItems}})
{
    start();
}

EmptyText ClearingPanel::emptyText() const
{
    if (filter() != kAllItems)
        return {EmptyText::Kind::AllDone, tr("No such items."), {}, tr("Show all items")};
    return {EmptyText::Kind::AllDone, tr("No open items."), tr("Every provider's clearing balance is zero."), {}};
}

void ClearingPanel::retranslate()
{
    scopes()->setWord(kAllItems, tr("All"));
    scopes()->setWord(kUnreportedItems, tr("Not reported"));
    scopes()->setWord(kUnpaidItems, tr("Not received"));
    scopes()->setWord(kDifferenceItems, tr("Differences"));
    scopes()->setAccessibleName(tr("Clearing filter"));
}

} // namespace tekil::ui::reconciliation

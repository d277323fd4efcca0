// The latest day first: whether yesterday's money has come is what is asked each morning.
#include "ui/pages/books/reconciliation/payouts_panel.h"

#include "sql_console.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/payouts/payout_record.h"
#include "ui/toolkit/db/scoped_list_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> payoutColumns()
{
    QVector<Column> columns{
        {u"state"_s, PayoutsPanel::tr("Status"), ColumnKind::State, 118, true, false, false},
        {u"day"_s, PayoutsPanel::tr("Date"), ColumnKind::Text, 94, false, true, false},
        {u"amount"_s, PayoutsPanel::tr("Amount"), ColumnKind::Money, 108, false, false, false},
        {u"arrived"_s, PayoutsPanel::tr("Received"), ColumnKind::Money, 108},
        {u"currency"_s, {}, ColumnKind::Currency, 44},
        {u"provider"_s, PayoutsPanel::tr("Provider"), ColumnKind::Text, 80},
        {u"reference"_s, PayoutsPanel::tr("Reference"), ColumnKind::Text, 140},
        {u"merchant"_s, PayoutsPanel::tr("Merchant no."), ColumnKind::Text, 100},
        {u"file"_s, PayoutsPanel::tr("Source file"), ColumnKind::Text, 150},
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

RecordRow payoutRow(const Row& row)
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

} // namespace

PayoutsPanel::PayoutsPanel(Session* session)
    : ListPage(session, {.id = u"payouts"_s,
                         .columns = payoutColumns,
                         .source = new ScopedListSource(session, sql::console::reconciliation::payouts,
                                                        u":cursor_day"_s, payoutRow),
                         .detail = new PayoutDetail(session),
                         .sortColumn = u"day"_s,
                         .scopes = {kAllPayouts, kAwaitedPayouts, kWrongPayouts},
                         .adjustExport = adjustPayoutExport})
{
    start();
}

EmptyText PayoutsPanel::emptyText() const
{
    if (filter() == kWrongPayouts)
        return {EmptyText::Kind::AllDone, tr("No late, underpaid or overpaid payouts."), {}, tr("Show all payouts")};
    if (filter() == kAwaitedPayouts)
        return {EmptyText::Kind::AllDone, tr("No payouts are expected."), {}, tr("Show all payouts")};
    return {EmptyText::Kind::NothingYet,
            tr("No payouts yet."),
            tr("Payouts come from settlement files and are matched to bank statements."),
            {}};
}

void PayoutsPanel::retranslate()
{
    scopes()->setWord(kAllPayouts, tr("All"));
    scopes()->setWord(kAwaitedPayouts, tr("Not received"));
    scopes()->setWord(kWrongPayouts, tr("Late or mismatched"));
    scopes()->setAccessibleName(tr("Payout filter"));
}

} // namespace tekil::ui::reconciliation

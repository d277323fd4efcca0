// The latest day first: whether yesterday's money has come is what is asked each morning.
#include "ui/pages/books/reconciliation/payouts_panel.h"

#include "sql_console.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/payouts/payout_record.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

Cells payoutCells(const Row& row)
{
    return {{"state", payoutStateWord(row.text("state"))}, {"day", dayWord(row.text("pays_on"))}};
}

ListDeclaration payoutList()
{
    using enum ColumnKind;
    return {.statement = ListQuery(sql::console::reconciliation::payouts),
            .columns = {Column{u"state"_s, PayoutsPanel::tr("Status"), State, 118}.pinned(),
                        Column{u"day"_s, PayoutsPanel::tr("Date"), Text, 94}.withSort().required(),
                        Column{u"amount"_s, PayoutsPanel::tr("Amount"), Money, 108}.from("amount_minor").required(),
                        Column{u"arrived"_s, PayoutsPanel::tr("Received"), Money, 108}.from("arrived_minor"),
                        currencyColumn(), Column{u"provider"_s, PayoutsPanel::tr("Provider"), Text, 80}.quiet(1),
                        Column{u"reference"_s, PayoutsPanel::tr("Reference"), Text, 140}.quiet(),
                        Column{u"merchant"_s, PayoutsPanel::tr("Merchant no."), Text, 100}.from("merchant_no").quiet(2),
                        Column{u"file"_s, PayoutsPanel::tr("Source file"), Text, 150}.from("file_name").quiet(3)},
            .id = "payout_id",
            .cursor = {{u":cursor_day"_s, "pays_on"}, {u":cursor_id"_s, "payout_id"}},
            .cells = payoutCells,
            .scopes = {{kAllPayouts, PayoutsPanel::tr("All")},
                       {kAwaitedPayouts, PayoutsPanel::tr("Not received")},
                       {kWrongPayouts, PayoutsPanel::tr("Late or mismatched")}}};
}

void adjustPayoutExport(TableExport& table)
{
    table.useField(u"day"_s, ColumnKind::Text, "pays_on");
}

} // namespace

PayoutsPanel::PayoutsPanel(Session* session)
    : ListPage(session, {.id = u"payouts"_s,
                         .source = new ListSource(session, payoutList()),
                         .detail = new PayoutDetail(session),
                         .sortColumn = u"day"_s,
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

} // namespace tekil::ui::reconciliation

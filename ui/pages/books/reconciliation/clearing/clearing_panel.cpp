#include "ui/pages/books/reconciliation/clearing/clearing_panel.h"

#include "sql_console.h"
#include "ui/pages/books/reconciliation/clearing/clearing_words.h"
#include "ui/toolkit/widgets/tables/amount_sums.h"

#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

ListDeclaration clearingList()
{
    using enum ColumnKind;
    return {.statement = ListQuery(sql::console::reconciliation::clearingItems),
            .columns = {Column{u"kind"_s, ClearingPanel::tr("Item"), State, 190}.pinned(),
                        Column{u"since"_s, ClearingPanel::tr("Age"), Age, 104}.from("since_us").pinned().withSort(),
                        Column{u"amount"_s, ClearingPanel::tr("Amount"), Money, 108}.from("amount_minor").required(),
                        currencyColumn(), Column{u"provider"_s, ClearingPanel::tr("Provider"), Text, 96},
                        Column{u"reference"_s, ClearingPanel::tr("Reference"), Text, 160}.quiet(1)},
            .id = "item_id",
            .cursor = {{u":cursor_us"_s, "since_us"}, {u":cursor_id"_s, "item_id"}},
            .cells = [](const Row& row) { return Cells{{"kind", clearingKindWord(row.text("kind"))}}; },
            .scopes = {{kAllItems, ClearingPanel::tr("All")},
                       {kUnreportedItems, ClearingPanel::tr("Not reported")},
                       {kUnpaidItems, ClearingPanel::tr("Not received")},
                       {kDifferenceItems, ClearingPanel::tr("Differences")}}};
}

QString balanceText(const Rows& rows)
{
    AmountSums sums;
    for (const Row& row : rows) {
        if (row.isNull("amount_minor"))
            sums.leaveOut(row.text("currency"));
        else
            sums.add({row.int64("amount_minor"), static_cast<int>(row.int64("exponent")), row.text("currency")});
    }
    return rows.isEmpty() ? QString() : ClearingPanel::tr("Balance of all providers: %1").arg(sums.text());
}

} // namespace

ClearingPanel::ClearingPanel(Session* session)
    : ListPage(session, {.id = u"clearing"_s,
                         .source = new ListSource(session, clearingList()),
                         .detail = new ClearingDetail(session),
                         .sortColumn = u"since"_s,
                         .order = Qt::AscendingOrder})
{
    start();
}

void ClearingPanel::refreshRows()
{
    ListPage::refreshRows();
    if (std::exchange(m_isReadingBalance, true))
        return;
    const auto received = [this](const Answer& answer) {
        m_isReadingBalance = false;
        m_balance = answer.error ? QString() : balanceText(answer.rows.front());
        updateSoon();
    };
    session()->ask(Lane::Read, {statement(sql::console::reconciliation::clearingBalance)}, this, received);
}

EmptyText ClearingPanel::emptyText() const
{
    if (filter() != kAllItems)
        return {EmptyText::Kind::AllDone, tr("No such items."), {}, tr("Show all items")};
    return {EmptyText::Kind::AllDone, tr("No open items."), tr("Every provider's clearing balance is zero."), {}};
}

} // namespace tekil::ui::reconciliation

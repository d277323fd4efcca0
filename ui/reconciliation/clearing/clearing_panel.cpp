#include "ui/reconciliation/clearing/clearing_panel.h"

#include "ui/reconciliation/clearing/clearing_source.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ClearingPanel::ClearingPanel(Session* session)
    : ListPage(session, {.id = u"clearing"_s,
                         .columns = clearingColumns,
                         .source = new ClearingSource(session),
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

QString ClearingPanel::countText(std::int64_t count, bool isExact) const
{
    return (isExact ? tr("Open items: %1") : tr("%1 or more open items")).arg(formatter().count(count));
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

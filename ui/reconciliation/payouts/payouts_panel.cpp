// The latest day first: whether yesterday's money has come is what is asked each morning.
#include "ui/reconciliation/payouts/payouts_panel.h"

#include "ui/reconciliation/payouts/payout_source.h"
#include "ui/reconciliation/requests.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

PayoutsPanel::PayoutsPanel(Session* session)
    : ListPage(session, {.id = u"payouts"_s,
                         .columns = payoutColumns,
                         .source = new PayoutSource(session),
                         .detail = new PayoutDetail(session),
                         .sortColumn = u"day"_s,
                         .scopes = {kAllPayouts, kAwaitedPayouts, kWrongPayouts},
                         .adjustExport = adjustPayoutExport})
{
    connect(detail(), &PayoutDetail::takingBackWanted, this, [this, session] {
        requestTakingBack(session, *detail()->record(), this, [this](const QString&) { refreshNow(); });
    });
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

QString PayoutsPanel::countText(std::int64_t count, bool isExact) const
{
    return isExact ? tr("%n payouts in total", nullptr, static_cast<int>(count))
                   : tr("%1 or more payouts").arg(formatter().count(count));
}

void PayoutsPanel::retranslate()
{
    scopes()->setWord(kAllPayouts, tr("All"));
    scopes()->setWord(kAwaitedPayouts, tr("Not received"));
    scopes()->setWord(kWrongPayouts, tr("Late or mismatched"));
    scopes()->setAccessibleName(tr("Payout filter"));
}

} // namespace tekil::ui::reconciliation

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
                         .scopes = {kAllPayouts, kAwaitedPayouts, kWrongPayouts}})
{
    connect(detail(), &PayoutDetail::takingBackWanted, this, [this, session] {
        requestTakingBack(session, *detail()->record(), this, [this](const QString&) { refreshNow(); });
    });
    start();
}

EmptyText PayoutsPanel::emptyText() const
{
    if (filter() == kWrongPayouts)
        return {EmptyText::Kind::AllDone, tr("Every payout has come as it should."), {}, tr("Show all payouts")};
    if (filter() == kAwaitedPayouts)
        return {EmptyText::Kind::AllDone, tr("No payout is awaited."), {}, tr("Show all payouts")};
    return {EmptyText::Kind::NothingYet,
            tr("No provider has told of a payout yet."),
            tr("They come with settlement files, and are looked for in the bank's statements."),
            {}};
}

QString PayoutsPanel::countText(std::int64_t count, bool isExact) const
{
    return isExact ? tr("%n payouts, exact", nullptr, static_cast<int>(count))
                   : tr("%1 payouts and more").arg(formatter().count(count));
}

void PayoutsPanel::retranslate()
{
    scopes()->setWord(kAllPayouts, tr("All"));
    scopes()->setWord(kAwaitedPayouts, tr("Not come yet"));
    scopes()->setWord(kWrongPayouts, tr("Late, less or more"));
    scopes()->setAccessibleName(tr("Which payouts"));
}

} // namespace tekil::ui::reconciliation

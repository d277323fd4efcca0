// The latest day first: whether yesterday's money has come is what is asked each morning.
#include "ui/reconciliation/payouts/payouts_panel.h"

#include "ui/lists/scope_chips.h"
#include "ui/reconciliation/payouts/payout_detail.h"
#include "ui/reconciliation/payouts/payout_source.h"
#include "ui/reconciliation/requests.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

PayoutsPanel::PayoutsPanel(Session* session, QWidget* parent)
    : ScopedPanel(session, new PayoutSource(session, nullptr),
                  {u"payouts"_s, u"day"_s, {kAllPayouts, kAwaitedPayouts, kWrongPayouts}, &payoutColumns}, parent),
      m_detail(new PayoutDetail(session))
{
    connect(m_detail, &PayoutDetail::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    connect(m_detail, &PayoutDetail::fileWanted, this, &PayoutsPanel::fileWanted);
    connect(m_detail, &PayoutDetail::caseWanted, this, &PayoutsPanel::caseWanted);
    connect(m_detail, &PayoutDetail::takingBackWanted, this, [this, session] {
        requestTakingBack(session, *m_detail->record(), this, [this](const QString&) {
            m_detail->refresh();
            refresh();
        });
    });
    start();
}

QString PayoutsPanel::title() const
{
    return tr("Payouts");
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

QWidget* PayoutsPanel::inspector()
{
    return m_detail;
}

QString PayoutsPanel::openRecord() const
{
    return m_detail->payoutId();
}

void PayoutsPanel::choose(const QString& payoutId)
{
    m_detail->open(payoutId);
}

void PayoutsPanel::open(const QString& payoutId)
{
    table()->select(payoutId);
    choose(payoutId);
}

QString PayoutsPanel::countWords(std::int64_t count, bool isExact) const
{
    return isExact ? tr("%n payouts, exact", nullptr, static_cast<int>(count))
                   : tr("%1 payouts and more").arg(formatter().count(count));
}

void PayoutsPanel::sayScopes()
{
    scopes()->setWord(kAllPayouts, tr("All"));
    scopes()->setWord(kAwaitedPayouts, tr("Not come yet"));
    scopes()->setWord(kWrongPayouts, tr("Late, less or more"));
    scopes()->setAccessibleName(tr("Which payouts"));
}

} // namespace tekil::ui::reconciliation

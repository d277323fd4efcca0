// The totals and the trial balance of the days that a request would close.
#pragma once

#include "ui/records/days/trial_balance_view.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/panels/facts_list.h"

#include <QJsonObject>

namespace tekil::ui::actions {

class CloseBalances : public QWidget {
    Q_OBJECT
public:
    explicit CloseBalances(Session* session);

    // Hides itself for the effect of any other action. See TrialBalanceView::showDays for `state`.
    void showEffect(const QJsonObject& effect, const QString& state = {});
    bool isLoading() const { return !isHidden() && m_balances->isLoading(); }

Q_SIGNALS:
    void loaded();

private:
    void showTotals();

    Label* m_title;
    FactsList* m_totals;
    days::TrialBalanceView* m_balances;
};

} // namespace tekil::ui::actions

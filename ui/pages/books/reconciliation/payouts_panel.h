// The tab "Payouts": what providers have paid out, and whether it has come to a bank account.
#pragma once

#include "ui/records/payouts/payout_detail.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::reconciliation {

inline const QString kAllPayouts = QStringLiteral("all"), kAwaitedPayouts = QStringLiteral("awaited"),
                     kWrongPayouts = QStringLiteral("wrong");

class PayoutsPanel : public ListPage {
    Q_OBJECT
public:
    explicit PayoutsPanel(Session* session);

    QString word() const override { return tr("Payouts"); }
    PayoutDetail* detail() const { return static_cast<PayoutDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
};

} // namespace tekil::ui::reconciliation

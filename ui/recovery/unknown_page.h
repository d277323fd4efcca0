// The Unknown page: payments, refunds and withdrawals without a known outcome.
#pragma once

#include "ui/lists/tabbed_page.h"
#include "ui/recovery/payments_panel.h"
#include "ui/recovery/refunds_panel.h"
#include "ui/recovery/withdrawals_panel.h"

namespace tekil::ui::recovery {

class UnknownPage : public TabbedPage {
    Q_OBJECT
public:
    explicit UnknownPage(Session* session);

    QString id() const override { return QStringLiteral("unknown"); }
    QString word() const override { return tr("Unknown"); }
    Icon icon() const override { return Icon::Unknown; }
    void focusFilter() override;
    void refreshNow() override;
    void showFiltered(const QString& filter) override; // a payment filter, "tab:refunds" or "tab:withdrawals"
    void open(const QString& operationId) override;

    PaymentsPanel* payments() const { return m_payments; }
    RefundsPanel* refunds() const { return m_refunds; }
    WithdrawalsPanel* withdrawals() const { return m_withdrawals; }

private:
    void showEvent(QShowEvent* event) override;
    void refreshOtherTabs();
    void showCounts();

    PaymentsPanel* m_payments;
    RefundsPanel* m_refunds;
    WithdrawalsPanel* m_withdrawals;
};

} // namespace tekil::ui::recovery

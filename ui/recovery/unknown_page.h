// The Unknown page: payments and refunds without a known outcome.
#pragma once

#include "ui/lists/tabbed_page.h"
#include "ui/recovery/payments_panel.h"
#include "ui/recovery/refunds_panel.h"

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
    void showFiltered(const QString& filter) override; // a payment filter, or "tab:refunds"
    void open(const QString& operationId) override;

    PaymentsPanel* payments() const { return m_payments; }
    RefundsPanel* refunds() const { return m_refunds; }

private:
    void showEvent(QShowEvent* event) override;
    void refreshOtherTab();
    void showCounts();

    PaymentsPanel* m_payments;
    RefundsPanel* m_refunds;
};

} // namespace tekil::ui::recovery

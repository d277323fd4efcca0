// The Customers page: the timeline of one customer, beside the summary. Its record id is the customer's anchor.
#pragma once

#include "ui/pages/customers/customer_summary.h"
#include "ui/toolkit/lists/list_page.h"

#include <QElapsedTimer>

namespace tekil::ui {
class FindBox;
} // namespace tekil::ui

namespace tekil::ui::customers {

class CustomersPage : public ListPage {
    Q_OBJECT
public:
    explicit CustomersPage(Session* session);

    QString word() const override { return tr("Customers"); }
    Icon icon() const override { return Icon::Person; }
    bool finds() const override { return true; }
    void find(const QString& text, std::function<void(const FindAnswer&)> then) override;
    void open(const QString& anchor) override;
    void focusContent() override;
    void focusFilter() override;
    void refreshNow() override;
    void tick() override;

    CustomerSummary* summary() const { return static_cast<CustomerSummary*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    void refreshRows() override { m_isOutdated = true; }
    void showRecord(const QString& /*id*/) override {}
    void updateActions() override;
    void trigger(const QString& action) override;
    void openRow(const QString& rowId);

    FindBox* m_search;
    quint64 m_find = 0;
    QElapsedTimer m_sinceRead;
    bool m_isOutdated = false;
};

} // namespace tekil::ui::customers

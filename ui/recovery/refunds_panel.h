// The Refunds tab of the Unknown page: refunds without an outcome, and the requests that resolve them.
#pragma once

#include "ui/lists/list_page.h"

namespace tekil::ui::recovery {

class RefundsPanel : public ListPage {
    Q_OBJECT
public:
    explicit RefundsPanel(Session* session);

    QString word() const override { return tr("Refunds"); }
    PagePlace place() const override { return {}; } // the inspector shows a payment, not a row of this list
    int count() const; // -1 until it is read

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t shown, bool isExact) const override;
    void showRecord(const QString& id) override;
    void updateActions() override;
    void trigger(const QString& action) override;
    const Row* selected() const;

    std::optional<Rows> m_rows;
};

} // namespace tekil::ui::recovery

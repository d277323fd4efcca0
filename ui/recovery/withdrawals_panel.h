// The Withdrawals tab of the Unknown page. Their actions are in the inspector.
#pragma once

#include "ui/lists/list_page.h"

namespace tekil::ui::recovery {

class WithdrawalsPanel : public ListPage {
    Q_OBJECT
public:
    explicit WithdrawalsPanel(Session* session);

    QString word() const override { return tr("Withdrawals"); }
    int count() const { return m_count; } // -1 until it is read

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t shown, bool isExact) const override;

    int m_count = -1;
};

} // namespace tekil::ui::recovery

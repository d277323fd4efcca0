// A tab of the Transfers page: the list of withdrawals, or of transfers.
#pragma once

#include "ui/lists/list_page.h"
#include "ui/records/transfers/movement_detail.h"

namespace tekil::ui::transfers {

enum class MovementKind : std::uint8_t { Withdrawal, Transfer };

class MovementPanel : public ListPage {
    Q_OBJECT
public:
    MovementPanel(Session* session, MovementKind kind);

    QString word() const override { return m_kind == MovementKind::Withdrawal ? tr("Withdrawals") : tr("Transfers"); }
    MovementDetail* detail() const { return static_cast<MovementDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    void retranslate() override;

    MovementKind m_kind;
};

} // namespace tekil::ui::transfers

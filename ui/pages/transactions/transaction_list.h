// The list of refunds, of transfers or of withdrawals.
#pragma once

#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::transactions {

enum class ListKind : std::uint8_t { Refund, Transfer, Withdrawal };

class TransactionList : public ListPage {
    Q_OBJECT
public:
    TransactionList(Session* session, ListKind kind);

    QString word() const override;
    Icon icon() const override { return Icon::Payments; }

private:
    EmptyText emptyText() const override;

    ListKind m_kind;
};

MakePage listMaker(ListKind kind);

} // namespace tekil::ui::transactions

// The tab "Clearing": the open items that make up each provider's clearing balance, the oldest first.
#pragma once

#include "ui/pages/books/reconciliation/clearing/clearing_detail.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::reconciliation {

// All but the first are also fragments of the statement.
inline const QString kAllItems = QStringLiteral("all"), kUnreportedItems = QStringLiteral("unreported"),
                     kUnpaidItems = QStringLiteral("unpaid"), kDifferenceItems = QStringLiteral("differences");

class ClearingPanel : public ListPage {
    Q_OBJECT
public:
    explicit ClearingPanel(Session* session);

    QString word() const override { return tr("Clearing"); }
    ClearingDetail* detail() const { return static_cast<ClearingDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString subtitle() const override { return m_balance; }
    void refreshRows() override;

    QString m_balance;
    bool m_isReadingBalance = false;
};

} // namespace tekil::ui::reconciliation

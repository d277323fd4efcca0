// The tab "Payouts": what providers have paid out, and whether it has come to a bank account.
#pragma once

#include "ui/reconciliation/scoped_panel.h"

namespace tekil::ui::reconciliation {

class PayoutDetail;

class PayoutsPanel : public ScopedPanel {
    Q_OBJECT
public:
    explicit PayoutsPanel(Session* session, QWidget* parent = nullptr);

    QWidget* inspector() override;
    QString openRecord() const override;
    void open(const QString& payoutId) override;

    PayoutDetail* detail() const { return m_detail; }

Q_SIGNALS:
    void fileWanted(qint64 fileId);
    void caseWanted(qint64 caseId);

private:
    QString title() const override;
    EmptyText emptyText() const override;
    QString countWords(std::int64_t count, bool isExact) const override;
    void sayScopes() override;
    void choose(const QString& payoutId) override;

    PayoutDetail* m_detail;
};

} // namespace tekil::ui::reconciliation

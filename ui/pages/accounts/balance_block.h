// The account's money as one sum, beside its chart: available + reserved = posted.
#pragma once

#include "ui/pages/accounts/account_record.h"

#include <QWidget>

namespace tekil::ui::ledger {

class BalanceBlock : public QWidget {
    Q_OBJECT
public:
    explicit BalanceBlock(QWidget* parent = nullptr);
    void setAccount(const AccountRecord& record);
    QString sentence() const { return accessibleName(); }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Figure {
        QString sign, caption, text;
        QColor swatch; // of its area in the chart
    };
    QVector<Figure> figures() const;
    void say();

    std::optional<AccountRecord> m_record;
};

} // namespace tekil::ui::ledger

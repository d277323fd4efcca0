// The available money of an operation's account before, during and after it, as bars on one scale.
#pragma once

#include "ui/records/payments/payment_record.h"

#include <QWidget>

namespace tekil::ui::history {

class BalanceBars : public QWidget {
    Q_OBJECT
public:
    // `rows` are those of sql/console/records/balances.sql. Without any, it hides.
    void setBalances(const payments::PaymentRecord& record, const Rows& rows);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Bar {
        QString title, availableText, reservedText;
        std::int64_t available = 0, reserved = 0;
    };
    QVector<Bar> m_bars;
};

} // namespace tekil::ui::history

// The account's sum, to be read as one: posted − reserved = available, and the share of each as a bar.
#pragma once

#include "ui/ledger/account_record.h"

#include <QWidget>

namespace tekil::ui::ledger {

class BalanceBlock : public QWidget {
    Q_OBJECT
public:
    explicit BalanceBlock(QWidget* parent = nullptr);
    void setAccount(const AccountRecord& record);
    QString sentence() const { return m_sentence; } // as it is read out
    QSize sizeHint() const override;

    // Tenths of a percent of what is posted that is held; nothing where there is nothing to divide.
    static std::optional<int> heldTenths(const QString& postedMinor, std::int64_t reservedMinor);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Figure {
        QString caption, text;
    };
    QVector<Figure> figures() const;
    QString debtText() const;
    void say();
    void paintSum(QPainter& painter, const QRect& room) const;
    void paintBar(QPainter& painter, const QRect& room) const;

    std::optional<AccountRecord> m_record;
    QString m_sentence;
};

} // namespace tekil::ui::ledger

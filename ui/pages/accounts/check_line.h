// Whether an account's entries add up to its stored balance.
#pragma once

#include "ui/pages/accounts/account_record.h"

#include <QWidget>

namespace tekil::ui::ledger {

class CheckLine : public QWidget {
    Q_OBJECT
public:
    explicit CheckLine(QWidget* parent = nullptr);
    void setAccount(const AccountRecord& record);
    QString sentence() const { return m_sentence; }
    QString note() const { return m_note; }
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    std::optional<AccountRecord> m_record;
    QString m_sentence, m_note;
};

} // namespace tekil::ui::ledger

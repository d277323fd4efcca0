// An account's available and reserved money over time. Each has its own scale, because they often differ greatly.
#pragma once

#include "ui/db/session.h"

#include <QDeadlineTimer>
#include <QTimer>
#include <QWidget>

namespace tekil::ui::ledger {

struct AccountRecord;

class BalanceChart : public QWidget {
    Q_OBJECT
public:
    explicit BalanceChart(Session* session);

    void follow(const AccountRecord& account); // reads the history again if the balance changed, but seldom
    const Rows& points() const { return m_points; } // of sql/console/ledger/history.sql

private:
    void paintEvent(QPaintEvent* event) override;
    void paintSeries(QPainter& painter, const QRect& box, int field, const QString& title) const;
    void read();

    Session* m_session;
    std::int64_t m_accountId = 0;
    std::pair<std::int64_t, std::int64_t> m_balance; // available and reserved
    int m_exponent = 0;
    Rows m_points;
    quint64 m_request = 0;
    QDeadlineTimer m_pause;
    QTimer m_later;
};

} // namespace tekil::ui::ledger

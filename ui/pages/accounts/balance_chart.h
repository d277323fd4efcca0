// An account's available and reserved money over a period, stacked, so that the upper edge is the posted balance.
#pragma once

#include "ui/toolkit/charts/metric_chart.h"
#include "ui/toolkit/charts/range_box.h"
#include "ui/toolkit/db/session.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace tekil::ui::ledger {

struct AccountRecord;

class BalanceChart : public charts::MetricChart {
    Q_OBJECT
public:
    BalanceChart(Session* session, charts::RangeBox* period);

    void follow(const AccountRecord& account); // reads the history again if the balance changed, but seldom
    QString totalsText() const; // "in 7,000.00 · out 4,708.80 in this period"; empty until the history is read

Q_SIGNALS:
    void historyRead();

private:
    void read();
    void showPoints();

    Session* m_session;
    charts::RangeBox* m_period;
    std::int64_t m_accountId = 0;
    std::pair<std::int64_t, std::int64_t> m_balance; // available and reserved
    int m_exponent = 0;
    charts::TimeRange m_range;
    std::optional<Rows> m_points; // of sql/console/ledger/history.sql
    QString m_problem;
    quint64 m_request = 0;
    QDeadlineTimer m_pause;
    QTimer m_later;
};

} // namespace tekil::ui::ledger

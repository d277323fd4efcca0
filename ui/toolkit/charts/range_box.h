// Chooses the time range of charts: one that ends now, or any other.
#pragma once

#include "ui/toolkit/charts/metric_history.h"

#include <QComboBox>

namespace tekil::ui {
class Session;
}

namespace tekil::ui::charts {

class RangeBox : public QComboBox {
    Q_OBJECT
public:
    explicit RangeBox(const Session* session, QWidget* parent = nullptr); // the last hour

    TimeRange range() const; // as of now
    bool endsNow() const { return !m_custom; }
    std::int64_t seconds() const { return m_custom ? m_custom->seconds() : m_seconds; }
    void setSeconds(std::int64_t seconds); // an hour, unless exactly this range is offered
    void setCustom(TimeRange range);

Q_SIGNALS:
    void chosen(); // by the operator

private:
    void choose(int index);
    void fill();

    const Session* m_session;
    std::int64_t m_seconds;
    std::optional<TimeRange> m_custom;
};

QString rangeText(TimeRange range); // "2026-03-05 13:00 – 14:30"

} // namespace tekil::ui::charts

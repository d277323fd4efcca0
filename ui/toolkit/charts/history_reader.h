// Keeps a metric history current without reading its whole range every second.
#pragma once

#include "ui/toolkit/charts/metric_history.h"

namespace tekil::ui::charts {

// Engines roll samples up every ten seconds, and the reader then reads the whole range. In between it reads only the
// current values and, at a resolution of one second, the newest samples.
class HistoryReader {
public:
    QVector<Query> queries(TimeRange range, Breakdown breakdown);
    MetricHistory take(const QVector<Rows>& rows); // the result of the latest queries()
    void reset() { m_wholeAt.reset(); } // the next read is complete

private:
    enum class Extent : std::uint8_t { Whole, Newest, CurrentValues };
    struct Read {
        TimeRange range;
        Breakdown breakdown = Breakdown::None;
        Extent extent = Extent::Whole;
    };

    Extent extentFor(TimeRange range, Breakdown breakdown) const;

    Read m_asked, m_taken;
    QVector<Rows> m_rows; // of m_taken, in the order of historyQueries()
    std::optional<std::chrono::nanoseconds> m_wholeAt;
};

} // namespace tekil::ui::charts

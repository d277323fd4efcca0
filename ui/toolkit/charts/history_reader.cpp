#include "ui/toolkit/charts/history_reader.h"

#include "core/base/clock.h"

#include <QSet>

namespace tekil::ui::charts {

namespace {

constexpr std::int64_t kRollupSeconds = 10;
constexpr std::int64_t kNewestSeconds = 12; // more than a rollup period, so that it reaches the last complete read

// Columns of sql/console/metrics/series.sql.
constexpr int kAt = 0, kStep = 1, kSubject = 2;

// A rollup starts on a multiple of its period, and has a second to finish.
std::int64_t lastRollup(TimeRange range)
{
    return (range.until - 1) / kRollupSeconds;
}

QSet<QString> subjectsOf(const Rows& rows)
{
    QSet<QString> subjects;
    for (const Row& row : rows)
        subjects << row.text(kSubject);
    return subjects;
}

Rows withNewest(Rows known, const Rows& newest, TimeRange range)
{
    const QSet<QString> subjects = subjectsOf(known);
    known.removeIf([range](const Row& row) {
        return row.int64(kAt) < range.from || row.int64(kAt) >= range.until - kNewestSeconds;
    });
    for (const Row& row : newest)
        if (subjects.contains(row.text(kSubject)))
            known << row;
    return known;
}

} // namespace

HistoryReader::Extent HistoryReader::extentFor(TimeRange range, Breakdown breakdown) const
{
    const TimeRange known = m_taken.range;
    if (!m_wholeAt || m_rows.at(1).isEmpty() || breakdown != m_taken.breakdown || range.seconds() != known.seconds()
        || range.seconds() <= kNewestSeconds || range.until < known.until || lastRollup(range) != lastRollup(known)
        || bootTime() - *m_wholeAt > std::chrono::seconds(kRollupSeconds))
        return Extent::Whole;
    return range != known && m_rows.at(1).front().int64(kStep) == 1 ? Extent::Newest : Extent::CurrentValues;
}

QVector<Query> HistoryReader::queries(TimeRange range, Breakdown breakdown)
{
    m_asked = {range, breakdown, extentFor(range, breakdown)};
    QVector<Query> all = kept(historyQueries(range, breakdown));
    if (m_asked.extent == Extent::Newest) {
        const QVector<Query> newest = kept(historyQueries({range.until - kNewestSeconds, range.until}, breakdown));
        all = newest.first(all.size() - kSparseQueries) + all.last(kSparseQueries);
    }
    return m_asked.extent == Extent::CurrentValues ? all.first(1) : all;
}

MetricHistory HistoryReader::take(const QVector<Rows>& rows)
{
    m_taken = m_asked;
    if (m_taken.extent == Extent::Whole) {
        m_rows = rows;
        m_wholeAt = bootTime();
        return historyOf(m_taken.range, m_taken.breakdown, m_rows);
    }
    m_rows[0] = rows.front();
    for (qsizetype i = 1; i < rows.size(); ++i) {
        if (i >= rows.size() - kSparseQueries) {
            m_rows[i] = rows.at(i);
            continue;
        }
        // The busiest subjects of the last seconds need not be those of the whole range.
        if (subjectsOf(rows.at(i)) != subjectsOf(m_rows.at(i)))
            reset();
        m_rows[i] = withNewest(m_rows.at(i), rows.at(i), m_taken.range);
    }
    return historyOf(m_taken.range, m_taken.breakdown, m_rows);
}

} // namespace tekil::ui::charts

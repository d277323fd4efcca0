#include "ui/toolkit/charts/metric_history.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

Sample sampleOf(const Row& row)
{
    Sample sample{row.int64(0), row.int64Or(3, 0)};
    int column = 5;
    for (std::optional<std::int64_t>& value : sample.values)
        value = row.optionalInt64(column++);
    return sample;
}

Query seriesQuery(TimeRange range, Breakdown breakdown)
{
    return statement(
        sql::console::metrics::series,
        {{u":since"_s, qint64(range.from)}, {u":until"_s, qint64(range.until)}, {u":breakdown"_s, codeOf(breakdown)}});
}

} // namespace

TimeRange latest(std::int64_t seconds, std::int64_t nowUs)
{
    const std::int64_t until = nowUs / 1'000'000 - 1;
    return {until - seconds, until};
}

QString codeOf(Breakdown breakdown)
{
    switch (breakdown) {
    case Breakdown::None: return u"all"_s;
    case Breakdown::Merchant: return u"merchant"_s;
    case Breakdown::Provider: return u"provider"_s;
    }
    return {};
}

QVector<Query> historyQueries(TimeRange range, Breakdown breakdown)
{
    QVector<Query> queries{statement(sql::console::metrics::current), seriesQuery(range, Breakdown::None)};
    if (breakdown != Breakdown::None)
        queries << seriesQuery(range, breakdown);
    return queries << marksQuery(range)
                   << statement(sql::console::metrics::refusals,
                                {{u":since"_s, qint64(range.from)}, {u":until"_s, qint64(range.until)}});
}

MetricHistory historyOf(TimeRange range, Breakdown breakdown, const QVector<Rows>& rows)
{
    MetricHistory history;
    history.range = range;
    history.breakdown = breakdown;
    for (const Row& row : rows.at(0))
        history.states.insert(row.text(0),
                              {row.optionalInt64(1), row.optionalInt64(2), static_cast<int>(row.int64Or(3, 0))});
    for (const Row& row : rows.at(1)) {
        history.step = row.int64(1);
        history.total << sampleOf(row);
    }
    if (breakdown != Breakdown::None)
        for (const Row& row : rows.at(2)) {
            history.bySubject[row.text(2)] << sampleOf(row);
            history.subjectIds.insert(row.text(2), row.int64Or(4, 0));
        }
    history.marks = marksOf(rows.at(rows.size() - kSparseQueries));
    for (const Row& row : rows.back()) {
        if (row.text(0) == u"minute"_s) {
            history.states[u"refusals_by_cause"_s].value = history.states[u"refusals_by_merchant"_s].value = row.int64(
                4);
            continue;
        }
        RefusalSeries& series = history.refusals[row.text(0)][row.text(1)];
        series.merchantId = row.int64Or(2, 0);
        series.rates.insert(row.int64(3), row.int64(4));
    }
    return history;
}

} // namespace tekil::ui::charts

#include "ui/pages/books/insights/reading.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/lists/choice_box.h"
#include "ui/toolkit/widgets/text/day.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QDateTime>

namespace tekil::ui::insights {

using namespace Qt::Literals::StringLiterals;

namespace {

Query rollupQuery(const sql::Statement& source, const Selection& selection, const QVector<TimeRange>& ranges)
{
    QStringList froms, untils;
    for (const TimeRange& range : ranges) {
        froms << QString::number(range.from);
        untils << QString::number(range.until);
    }
    return statement(source, {{u":froms"_s, u"{%1}"_s.arg(froms.join(u','))},
                              {u":untils"_s, u"{%1}"_s.arg(untils.join(u','))},
                              {u":merchant"_s, selection.merchant},
                              {u":provider"_s, selection.provider},
                              {u":currency"_s, selection.currency}});
}

Query figuresQuery(const Selection& selection, bool isBySlice)
{
    const Period& period = selection.period;
    Query query = rollupQuery(sql::console::insights::figures, selection,
                              isBySlice ? period.slices + period.previousSlices
                                        : QVector<TimeRange>{period.current, period.previous});
    const QString subject = selection.tab == Tab::Merchants ? u"merchant"_s : u"provider"_s;
    query.values.append({u":breakdown"_s, isBySlice ? QString() : subject});
    return query;
}

// An end of the term created:. It is the day if `edge` is midnight, and otherwise `second`.
QString createdText(std::int64_t edge, std::int64_t second)
{
    const QTimeZone& zone = formatter().zone();
    const QDateTime time = QDateTime::fromSecsSinceEpoch(second, zone);
    const bool isMidnight = dayStartUs(dayAt(edge * 1'000'000, zone), zone) == edge * 1'000'000;
    return isMidnight ? time.date().toString(Qt::ISODate) : time.toString(Qt::ISODate);
}

} // namespace

QVector<TimeRange> Selection::tabRanges() const
{
    return tab == Tab::Periods ? period.slices + period.previousSlices
                               : QVector<TimeRange>{period.current, period.previous};
}

Query Selection::tabQuery() const
{
    return tab == Tab::Declines ? rollupQuery(sql::console::insights::declines, *this, tabRanges())
                                : figuresQuery(*this, tab == Tab::Periods);
}

QVector<Query> Reading::queriesFor(const Selection& selection)
{
    QVector<Query> queries{statement(sql::console::insights::progress), ChoiceBox::namesQuery(),
                           figuresQuery(selection, false), figuresQuery(selection, true)};
    if (selection.tab == Tab::Declines)
        queries << selection.tabQuery();
    return kept(queries);
}

Reading Reading::from(const Selection& selection, const QVector<Rows>& rows)
{
    const Row& progress = rows.front().front();
    return {.selection = selection,
            .countedFromUs = progress.optionalInt64(0),
            .countedUntilUs = progress.optionalInt64(1),
            .backfillPercent = progress.int64Or(2, 0),
            .subjects = rows.at(2),
            .slices = rows.at(3),
            .declines = rows.value(4),
            .names = rows.at(1)};
}

bool Reading::isCounted(TimeRange range) const
{
    return countedUntilUs && countedFromUs.value_or(0) <= range.from * 1'000'000 && range.seconds() > 0;
}

QString Reading::paymentsFilter(TimeRange range, const QString& terms) const
{
    const std::int64_t from = std::max(range.from, countedFromUs.value_or(0) / 1'000'000);
    const std::int64_t until = std::min(range.until, (countedUntilUs.value_or(0) + 999'999) / 1'000'000);
    if (from < until)
        range = {from, until};
    const QString first = createdText(range.from, range.from), last = createdText(range.until, range.until - 1);
    QStringList all{terms};
    for (const auto& [prefix, value] : {std::pair(u"merchant:"_s, selection.merchant),
                                        {u"provider:"_s, selection.provider},
                                        {u"currency:"_s, selection.currency}})
        if (!value.isEmpty() && !terms.contains(u' ' + prefix))
            all << prefix + value;
    all << u"created:"_s + (first == last ? first : QString(first + u".."_s + last));
    return all.join(u' ');
}

} // namespace tekil::ui::insights

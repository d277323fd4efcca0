#include "ui/pages/books/insights/breakdown.h"

#include "ui/records/declines/decline_reason.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/db/filter_syntax.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace tekil::ui::insights {

using namespace Qt::Literals::StringLiterals;

namespace {

struct BreakdownText {
    Q_DECLARE_TR_FUNCTIONS(InsightBreakdown)
};

struct TotalsPair {
    Totals now, before;
};
using Groups = std::map<std::tuple<qsizetype, QString, QString>, TotalsPair>; // by slice, subject and currency

// `slices` is the number of current ranges among the rows' slots.
Groups groupsOf(const Rows& rows, qsizetype slices, bool isBySubject, Figure figure)
{
    Groups groups;
    for (const Row& row : rows) {
        const Totals totals = Totals::from(row);
        TotalsPair& pair = groups[{row.int64(0) % slices, isBySubject ? row.text(1) : QString(),
                                   figure == Figure::Volume ? totals.currency : QString()}];
        for (Totals* side : {&pair.now, &pair.before}) { // a period without payments has a volume of 0
            side->currency = side->currency.isEmpty() ? totals.currency : side->currency;
            side->exponent = totals.exponent;
        }
        (row.int64(0) < slices ? pair.now : pair.before).add(totals);
    }
    return groups;
}

Comparison compared(const Reading& reading, Figure figure, const TotalsPair& pair, std::optional<qsizetype> slice)
{
    const Period& period = reading.selection.period;
    Comparison row{.name = slice ? period.sliceName(*slice) : QString(),
                   .now = measureOf(figure, pair.now),
                   .before = {},
                   .range = slice ? period.slices.at(*slice) : period.current,
                   .previousRange = slice ? period.previousSlices.at(*slice) : period.previous,
                   .terms = filterOf(figure)};
    if (reading.isCounted(row.previousRange))
        row.before = measureOf(figure, pair.before);
    if (figure == Figure::Volume && !pair.now.currency.isEmpty())
        row.terms += u" currency:"_s + pair.now.currency;
    return row;
}

void sortBySize(QVector<Comparison>& rows)
{
    std::ranges::stable_sort(rows, std::greater(), [](const Comparison& row) {
        return std::pair(row.now.base.value_or(0), row.now.payments);
    });
}

QVector<Comparison> declineRows(const Reading& reading)
{
    std::map<QString, std::pair<std::int64_t, std::int64_t>> counts;
    std::int64_t failed = 0, failedBefore = 0;
    for (const Row& row : reading.declines) {
        auto& [now, before] = counts[row.text(1)];
        (row.int64(0) == 0 ? now : before) = row.int64(2);
        (row.int64(0) == 0 ? failed : failedBefore) = row.int64(3);
    }
    const Period& period = reading.selection.period;
    QVector<Comparison> rows;
    for (const auto& [code, count] : counts)
        rows.append({declineName(code), rateOf(count.first, failed),
                     reading.isCounted(period.previous) ? rateOf(count.second, failedBefore) : Measure(),
                     period.current, period.previous, quotedTerm(u"state:failed reason:"_s, code)});
    sortBySize(rows);
    return rows;
}

} // namespace

QVector<Comparison> totalRows(const Reading& reading, Figure figure)
{
    QVector<Comparison> rows;
    for (const auto& [key, pair] : groupsOf(reading.subjects, 1, false, figure))
        rows << compared(reading, figure, pair, std::nullopt);
    if (rows.isEmpty())
        rows << compared(reading, figure, {}, std::nullopt);
    sortBySize(rows);
    return rows;
}

QVector<Comparison> trendRows(const Reading& reading, Figure figure)
{
    TotalsPair empty;
    if (const auto volume = totalRows(reading, figure).front().now.value; volume && figure == Figure::Volume) {
        empty.now.currency = empty.before.currency = volume->currency;
        empty.now.exponent = empty.before.exponent = volume->exponent;
    }
    const qsizetype slices = reading.selection.period.slices.size();
    const Groups groups = groupsOf(reading.slices, slices, false, figure);
    QVector<Comparison> rows;
    for (qsizetype slice = 0; slice < slices; ++slice) {
        const auto found = groups.find({slice, QString(), empty.now.currency});
        rows << compared(reading, figure, found == groups.end() ? empty : found->second, slice);
        if (!reading.isCounted(rows.last().range))
            rows.last().now = {};
    }
    return rows;
}

QVector<Comparison> tabRows(const Reading& reading, Figure figure)
{
    const Tab tab = reading.selection.tab;
    if (tab == Tab::Declines)
        return declineRows(reading);
    QVector<Comparison> rows;
    if (tab == Tab::Periods) {
        for (const auto& [key, pair] : groupsOf(reading.slices, reading.selection.period.slices.size(), false, figure))
            rows << compared(reading, figure, pair, std::get<0>(key));
        std::ranges::stable_sort(rows, std::greater(), [](const Comparison& row) { return row.range.from; });
        return rows;
    }
    for (const auto& [key, pair] : groupsOf(reading.subjects, 1, true, figure)) {
        rows << compared(reading, figure, pair, std::nullopt);
        rows.last().name = std::get<1>(key);
        rows.last().terms += (tab == Tab::Merchants ? u" merchant:"_s : u" provider:"_s) + std::get<1>(key);
    }
    sortBySize(rows);
    return rows;
}

QString declineName(const QString& code)
{
    if (code.startsWith(u"not_charged/"))
        return BreakdownText::tr("Not charged: %1", "its source").arg(payments::sourceOfOutcome(code.section(u'/', 1)));
    return declineReason(code);
}

QVector<Column> comparisonColumns()
{
    return {{u"name"_s, BreakdownText::tr("Name"), ColumnKind::Text, 270, false, false, false},
            {u"now"_s, BreakdownText::tr("This period"), ColumnKind::Money, 96},
            {u"before"_s, BreakdownText::tr("Period before"), ColumnKind::Money, 104},
            {u"unit"_s, {}, ColumnKind::Currency, 44},
            {u"change"_s, BreakdownText::tr("Change"), ColumnKind::Money, 68},
            {u"changeUnit"_s, {}, ColumnKind::Currency, 48},
            {u"payments"_s, BreakdownText::tr("Payments"), ColumnKind::Number, 80},
            {u"base"_s, BreakdownText::tr("Out of"), ColumnKind::Number, 76, false, false, true, 1}};
}

SnapshotRecord comparisonRecord(const Comparison& row)
{
    const auto cell = [](const std::optional<Amount>& value) {
        return value ? QVariant::fromValue(*value) : QVariant();
    };
    const auto unit = [](const std::optional<Amount>& value) { return value ? value->currency : u" "_s; };
    const std::optional<Amount> change = changeOf(row.now, row.before);
    return {row.id(),
            {row.name, cell(row.now.value), cell(row.before.value),
             unit(row.now.value ? row.now.value : row.before.value), cell(change), unit(change),
             qint64{row.now.payments}, row.now.base ? QVariant(qint64{*row.now.base}) : QVariant()}};
}

} // namespace tekil::ui::insights

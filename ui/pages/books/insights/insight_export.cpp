#include "ui/pages/books/insights/insight_export.h"

#include "core/base/clock.h"
#include "ui/pages/books/insights/breakdown.h"

#include <QCoreApplication>

namespace tekil::ui::insights {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(InsightExport)
};

// A number with decimals, which the writers know only as money. It has no total.
void addMeasure(TableExport& table, const QString& title, std::function<Measure(const Row&)> measure)
{
    const auto value = [measure = std::move(measure)](const Row& row) {
        const std::optional<Amount> amount = measure(row).value;
        return amount ? QVariant::fromValue(*amount) : QVariant();
    };
    table.setColumn(title, ColumnKind::Money, value, title);
    table.withoutTotal << title;
}

void addFigures(TableExport& table)
{
    table.useField(u"currency"_s, ColumnKind::Currency, 2);
    for (int i = 0; i < kFigures; ++i) {
        const auto figure = static_cast<Figure>(i);
        const QString unit = figure == Figure::Volume ? QString() : figure == Figure::Latency ? u" (ms)"_s : u" (%)"_s;
        addMeasure(table, titleOf(figure) + unit,
                   [figure](const Row& row) { return measureOf(figure, Totals::from(row)); });
    }
    addMeasure(table, ExportText::tr("Refunded amount"), [](const Row& row) {
        Totals refunds = Totals::from(row);
        refunds.volumeMinor = row.optionalInt64(5);
        return measureOf(Figure::Volume, refunds);
    });
    int field = 6;
    for (const QString& title :
         {ExportText::tr("Payments"), ExportText::tr("Completed"), ExportText::tr("Failed"), ExportText::tr("Unknown"),
          ExportText::tr("Refunded"), ExportText::tr("Disputed"), ExportText::tr("Ended checkouts"),
          ExportText::tr("Paid checkouts"), ExportText::tr("Provider responses"), ExportText::tr("Responses over 1 s")})
        table.useField(title, ColumnKind::Number, field++, title);
}

void addDeclines(TableExport& table)
{
    const auto code = [](const Row& row) {
        return row.text(1).startsWith(u"not_charged/") ? u"not_charged"_s : row.text(1);
    };
    table.setColumn(u"code"_s, ColumnKind::Text, code, ExportText::tr("Code"));
    table.setColumn(
        u"reason"_s, ColumnKind::Text, [](const Row& row) { return declineName(row.text(1)); },
        ExportText::tr("Reason"));
    table.useField(u"payments"_s, ColumnKind::Number, 2, ExportText::tr("Payments"));
    table.useField(u"failed"_s, ColumnKind::Number, 3, ExportText::tr("Failed"));
}

} // namespace

TableExport insightExport(const Reading& reading)
{
    const Selection& selection = reading.selection;
    const QStringList tabs{u"providers"_s, u"merchants"_s, u"periods"_s, u"declines"_s};
    TableExport table{.subject = u"report insights-"_s + tabs.at(static_cast<int>(selection.tab)),
                      .title = ExportText::tr("Insights"),
                      .filter = reading.paymentsFilter(selection.period.current, {}).trimmed(),
                      .query = selection.tabQuery()};
    table.facts.append({ExportText::tr("Filter"), table.filter});
    if (reading.countedFromUs)
        table.facts.append(
            {ExportText::tr("Incomplete before"), QString::fromStdString(rfc3339(*reading.countedFromUs))});
    const QVector<TimeRange> ranges = selection.tabRanges();
    const auto side = [half = ranges.size() / 2](const Row& row) {
        return row.int64(0) < half ? ExportText::tr("This period") : ExportText::tr("Period before");
    };
    table.setColumn(u"period"_s, ColumnKind::Text, side, ExportText::tr("Period"));
    table.setColumn(
        u"from"_s, ColumnKind::Time,
        [ranges](const Row& row) { return qint64{ranges.at(row.int64(0)).from * 1'000'000}; }, ExportText::tr("From"));
    table.setColumn(
        u"until"_s, ColumnKind::Time,
        [ranges](const Row& row) { return qint64{ranges.at(row.int64(0)).until * 1'000'000}; },
        ExportText::tr("Until"));
    if (selection.tab == Tab::Providers || selection.tab == Tab::Merchants)
        table.useField(u"subject"_s, ColumnKind::Text, 1,
                       selection.tab == Tab::Providers ? ExportText::tr("Provider") : ExportText::tr("Merchant"));
    if (selection.tab == Tab::Declines)
        addDeclines(table);
    else
        addFigures(table);
    return table;
}

} // namespace tekil::ui::insights

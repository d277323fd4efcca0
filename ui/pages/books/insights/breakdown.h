// A reading as rows that compare one figure with the period before. Tiles, chart and table all show such rows.
#pragma once

#include "ui/pages/books/insights/reading.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

namespace tekil::ui::insights {

struct Comparison {
    QString name;
    Measure now, before; // `before` is empty while the backfill has not reached it
    TimeRange range, previousRange;
    QString terms; // of its payments, for Reading::paymentsFilter

    QString id() const { return QString::number(range.from) + u' ' + terms; }
};

// Volume has a row for each currency, that with the most payments first. The other figures add the currencies up.
QVector<Comparison> totalRows(const Reading& reading, Figure figure);
QVector<Comparison> trendRows(const Reading& reading, Figure figure); // each slice; volume only in the first currency
QVector<Comparison> tabRows(const Reading& reading, Figure figure);

QString declineName(const QString& code);
QVector<Column> comparisonColumns();
SnapshotRecord comparisonRecord(const Comparison& row);

} // namespace tekil::ui::insights

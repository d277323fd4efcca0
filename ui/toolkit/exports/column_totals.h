// The totals of an export's money columns, per currency.
#pragma once

#include "ui/toolkit/exports/table_export.h"
#include "ui/toolkit/widgets/tables/amount_sums.h"

#include <QMap>

namespace tekil::ui {

class ColumnTotals {
public:
    explicit ColumnTotals(const TableExport& table);

    void add(const QVariantList& cells);
    // One row per currency, in the table's columns, with "Total" in the first. A sum beyond 64 bits is a text.
    QVector<QVariantList> rows() const;

private:
    QVector<Column> m_columns;
    QVector<int> m_summed;
    QMap<QString, QVector<AmountSums>> m_sums; // by currency, then by column
};

} // namespace tekil::ui

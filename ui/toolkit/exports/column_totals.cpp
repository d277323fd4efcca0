#include "ui/toolkit/exports/column_totals.h"

#include <QCoreApplication>

namespace tekil::ui {

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ColumnTotals)
};

} // namespace

ColumnTotals::ColumnTotals(const TableExport& table) : m_columns(table.columns)
{
    for (int i = 0; i < m_columns.size(); ++i)
        if (m_columns.at(i).kind == ColumnKind::Money && !table.withoutTotal.contains(m_columns.at(i).id))
            m_summed << i;
}

void ColumnTotals::add(const QVariantList& cells)
{
    for (const int column : std::as_const(m_summed)) {
        if (!cells.at(column).isValid())
            continue;
        const auto amount = cells.at(column).value<Amount>();
        QVector<AmountSums>& sums = m_sums[amount.currency];
        sums.resize(m_columns.size());
        sums[column].add(amount);
    }
}

QVector<QVariantList> ColumnTotals::rows() const
{
    QVector<QVariantList> rows;
    for (const auto& [currency, sums] : m_sums.asKeyValueRange()) {
        QVariantList cells(m_columns.size());
        cells[0] = Text::tr("Total");
        for (int i = 0; i < m_columns.size(); ++i)
            if (m_columns.at(i).kind == ColumnKind::Currency)
                cells[i] = currency;
            else if (!sums.at(i).isWhole())
                cells[i] = Text::tr("Too large");
            else if (!sums.at(i).amounts().isEmpty())
                cells[i] = QVariant::fromValue(sums.at(i).amounts().front());
        rows << cells;
    }
    return rows;
}

} // namespace tekil::ui

// The first rows of a report on the screen, followed by its totals if they are all of its rows.
#pragma once

#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::reports {

class PreviewModel : public RecordModel {
public:
    static constexpr int kMaxRows = 1'000;

    // More than kMaxRows rows mean that the report is longer.
    PreviewModel(const TableExport& table, const Rows& rows, QObject* parent);

    bool isComplete() const { return m_isComplete; }
    int reportRows() const { return m_reportRows; }

    const QVector<Column>& columns() const override { return m_columns; }
    QString recordId(int row) const override { return QString::number(row); }
    QVariant raw(int row, int column) const override { return m_rows.at(row).at(column); }
    int rowCount(const QModelIndex& parent = {}) const override;

private:
    QVector<Column> m_columns;
    QVector<QVariantList> m_rows;
    bool m_isComplete;
    int m_reportRows;
};

} // namespace tekil::ui::reports

// A file's first rows under its header. Title rows are grey.
#pragma once

#include "ui/pages/books/reconciliation/mapping/mapping.h"

#include <QAbstractTableModel>

namespace tekil::ui::reconciliation {

class GridModel : public QAbstractTableModel {
    Q_OBJECT
public:
    using QAbstractTableModel::QAbstractTableModel;
    void setMapping(const Mapping& mapping);
    void setRoles(const QVector<MappedColumn>& columns);

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    int fileRow(int row) const { return row + 1 < m_headerRow ? row + 1 : row + 2; } // from 1

    QVector<QStringList> m_grid;
    QVector<MappedColumn> m_columns;
    int m_headerRow = 1;
};

} // namespace tekil::ui::reconciliation

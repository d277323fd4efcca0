#include "ui/pages/books/reconciliation/mapping/grid_model.h"

#include "ui/pages/books/reconciliation/mapping/mapping_labels.h"
#include "ui/toolkit/widgets/inputs/controls.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

void GridModel::setMapping(const Mapping& mapping)
{
    beginResetModel();
    m_grid = mapping.grid;
    m_columns = mapping.columns;
    m_headerRow = mapping.headerRow;
    endResetModel();
}

void GridModel::setRoles(const QVector<MappedColumn>& columns)
{
    m_columns = columns;
    if (rowCount() > 0 && columnCount() > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

int GridModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : std::max(0, static_cast<int>(m_grid.size()) - 1);
}

int GridModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
}

QVariant GridModel::data(const QModelIndex& index, int role) const
{
    const int row = fileRow(index.row());
    const QString text = m_grid.value(row - 1).value(index.column());
    const QString columnRole = m_columns.value(index.column()).role;
    const bool isTitle = row < m_headerRow;
    switch (role) {
    case Qt::DisplayRole: return text.simplified();
    case Qt::ToolTipRole: return plainToolTip(text);
    case Qt::ForegroundRole:
        return isTitle || columnRole == u"ignore"_s ? QVariant(tokensOf(currentTheme()).ink3) : QVariant();
    case Qt::TextAlignmentRole:
        return (Qt::AlignVCenter | (!isTitle && isAmountRole(columnRole) ? Qt::AlignRight : Qt::AlignLeft)).toInt();
    default: return {};
    }
}

QVariant GridModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (role != Qt::DisplayRole)
        return {};
    return orientation == Qt::Vertical ? QString::number(fileRow(section))
                                       : columnTitle(m_columns.value(section), section);
}

} // namespace tekil::ui::reconciliation

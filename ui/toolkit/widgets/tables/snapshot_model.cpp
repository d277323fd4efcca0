#include "ui/toolkit/widgets/tables/snapshot_model.h"

#include <algorithm>
#include <utility>

namespace tekil::ui {

SnapshotModel::SnapshotModel(MakeColumns makeColumns, QObject* parent) : RecordModel(parent), m_columns(makeColumns())
{
}

void SnapshotModel::setRecords(const QVector<SnapshotRecord>& records)
{
    if (std::ranges::equal(records, m_records, {}, &SnapshotRecord::id, &SnapshotRecord::id)) {
        m_records = records;
        if (!records.isEmpty())
            Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1), {Qt::DisplayRole});
    } else {
        beginResetModel();
        m_records = records;
        endResetModel();
    }
    if (!std::exchange(m_loaded, true))
        Q_EMIT statusChanged();
}

int SnapshotModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_records.size());
}

RecordStatus SnapshotModel::status() const
{
    RecordStatus status;
    status.kind = m_loaded ? RecordStatus::Kind::Ready : RecordStatus::Kind::Loading;
    return status;
}

} // namespace tekil::ui

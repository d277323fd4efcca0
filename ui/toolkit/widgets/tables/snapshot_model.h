// A table model for short lists that are read whole at each refresh.
#pragma once

#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui {

struct SnapshotRecord {
    QString id;
    QVariantList cells; // one raw value for each column
    RowRank rank = RowRank::Plain;
};

class SnapshotModel : public RecordModel {
    Q_OBJECT
public:
    using MakeColumns = QVector<Column> (*)();

    SnapshotModel(MakeColumns makeColumns, QObject* parent);

    // Until the first call the model is loading.
    void setRecords(const QVector<SnapshotRecord>& records);

    const QVector<Column>& columns() const override { return m_columns; }
    QString recordId(int row) const override { return m_records.at(row).id; }
    QVariant raw(int row, int column) const override { return m_records.at(row).cells.at(column); }
    RowRank rank(int row) const override { return m_records.at(row).rank; }
    int rowCount(const QModelIndex& parent = {}) const override;
    RecordStatus status() const override;

private:
    QVector<Column> m_columns;
    QVector<SnapshotRecord> m_records;
    bool m_loaded = false;
};

} // namespace tekil::ui

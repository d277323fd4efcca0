// The first records of a file that is only looked at: as they are read, beside how they stand in it.
#pragma once

#include "ui/records/files/file_record.h"

namespace tekil::ui::reconciliation {

class PreviewModel : public RecordModel {
    Q_OBJECT
public:
    enum class Rows : std::uint8_t { Lines, Rejects };
    PreviewModel(Rows what, QObject* parent);
    void setRows(const QVector<PreviewRow>& rows);
    const PreviewRow* at(const QString& id) const;

    const QVector<Column>& columns() const override { return m_columns; }
    QString recordId(int row) const override { return QString::number(row); }
    QVariant raw(int row, int column) const override;
    int rowCount(const QModelIndex& parent = {}) const override;

private:
    Rows m_what;
    QVector<Column> m_columns;
    QVector<PreviewRow> m_rows;
};

} // namespace tekil::ui::reconciliation

// UTF-8 CSV with a byte order mark: a header, the rows, an empty line, then totals, row count and the export's facts.
#pragma once

#include "ui/toolkit/exports/table_export.h"
#include "ui/toolkit/exports/table_writer.h"

class QIODevice;

namespace tekil::ui {

class CsvWriter : public TableWriter {
public:
    // With a semicolon, amounts have a decimal comma. Write errors stay on the device.
    CsvWriter(QIODevice& device, const TableExport& table, QChar separator);

    void addRow(const QVariantList& cells) override;
    Result<void> finish(const QVector<QVariantList>& totals, std::int64_t rowCount) override;

private:
    QString textOf(const QVariant& cell, ColumnKind kind) const;
    void writeLine(QStringList cells);

    QIODevice& m_device;
    const TableExport& m_table;
    QChar m_separator;
};

} // namespace tekil::ui

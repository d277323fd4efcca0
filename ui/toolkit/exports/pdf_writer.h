// A table as an A4 landscape PDF in plain text. It keeps all rows, to size the columns and to count the pages.
#pragma once

#include "ui/toolkit/exports/table_export.h"
#include "ui/toolkit/exports/table_writer.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QFont>

class QIODevice;

namespace tekil::ui {

inline constexpr std::int64_t kMaxPdfRows = 10'000;

struct PdfStyle {
    Formatter formatter;
    QFont font;
};

class PdfWriter : public TableWriter {
public:
    // `proceed` is called now and then; its error stops the writer.
    PdfWriter(QIODevice& device, const TableExport& table, PdfStyle style, std::function<Result<void>()> proceed);

    void addRow(const QVariantList& cells) override;
    Result<void> finish(const QVector<QVariantList>& totals, std::int64_t rowCount) override;

private:
    QString textOf(const QVariant& cell, ColumnKind kind) const;

    QIODevice& m_device;
    const TableExport& m_table;
    PdfStyle m_style;
    std::function<Result<void>()> m_proceed;
    QVector<QStringList> m_rows;
};

} // namespace tekil::ui

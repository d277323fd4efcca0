#include "ui/toolkit/exports/pdf_layout.h"

#include <QTextLayout>

#include <algorithm>
#include <numeric>

namespace tekil::ui {

QVector<qreal> fitColumns(const QVector<PrintedColumn>& columns, qreal pageWidth, qreal narrowest)
{
    const auto cappedAt = [&columns](qreal cap) {
        QVector<qreal> widths;
        for (const PrintedColumn& column : columns)
            widths << (column.wraps ? std::min(column.width, cap) : column.width);
        return widths;
    };
    const auto sum = [](const QVector<qreal>& widths) { return std::accumulate(widths.begin(), widths.end(), 0.0); };
    int cap = static_cast<int>(pageWidth);
    while (cap > narrowest && sum(cappedAt(cap)) > pageWidth)
        --cap;
    QVector<qreal> widths = cappedAt(cap);
    const qreal spare = std::max(0.0, pageWidth - sum(widths)) / static_cast<qreal>(widths.size());
    for (qreal& width : widths)
        width += spare;
    return widths;
}

QStringList wrapText(const QString& text, const QFont& font, qreal width)
{
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    option.setUseDesignMetrics(true);
    QTextLayout layout(text, font);
    layout.setTextOption(option);
    layout.beginLayout();
    QStringList lines;
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        lines << text.mid(line.textStart(), line.textLength()).trimmed();
    }
    layout.endLayout();
    return lines;
}

qsizetype PrintedRow::lineCount() const
{
    qsizetype count = 1;
    for (const QStringList& lines : cells)
        count = std::max(count, lines.size());
    return count;
}

QVector<QVector<PrintedRow>> paginate(const QVector<PrintedRow>& rows, qreal linesPerPage, qreal padding)
{
    const auto mostLines = std::max<qsizetype>(1, static_cast<qsizetype>(linesPerPage - padding));
    QVector<QVector<PrintedRow>> pages(1);
    qreal used = 0;
    for (const PrintedRow& row : rows)
        for (qsizetype first = 0; first < row.lineCount(); first += mostLines) {
            PrintedRow part = row;
            for (QStringList& lines : part.cells)
                lines = lines.mid(first, mostLines);
            const qreal height = static_cast<qreal>(part.lineCount()) + padding;
            if (used > 0 && used + height > linesPerPage) {
                pages.emplace_back();
                used = 0;
            }
            pages.back() << part;
            used += height;
        }
    return pages;
}

} // namespace tekil::ui

// Column widths, line wrapping and page breaks of a printed table. Lengths are device pixels.
#pragma once

#include <QFont>
#include <QStringList>

namespace tekil::ui {

struct PrintedColumn {
    qreal width = 0; // of its longest text
    bool wraps = false;
};

// Columns that wrap share the room that the others leave, and keep at least `narrowest`. The sum may therefore exceed
// `pageWidth`; it is never less.
QVector<qreal> fitColumns(const QVector<PrintedColumn>& columns, qreal pageWidth, qreal narrowest);

// Breaks between words, or inside a word that is too long.
QStringList wrapText(const QString& text, const QFont& font, qreal width);

struct PrintedRow {
    QVector<QStringList> cells; // the lines of each
    bool isBold = false;
    qsizetype lineCount() const;
};

// A row stays on one page unless it is higher than a page. Each row also takes `padding` lines.
QVector<QVector<PrintedRow>> paginate(const QVector<PrintedRow>& rows, qreal linesPerPage, qreal padding);

} // namespace tekil::ui

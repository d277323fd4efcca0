#include "ui/toolkit/exports/pdf_writer.h"

#include "ui/toolkit/exports/pdf_layout.h"

#include <QCoreApplication>
#include <QIODevice>
#include <QPainter>
#include <QPdfWriter>

#include <numeric>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(PdfWriter)
};

constexpr int kDpi = 300;
constexpr int kFontPx = 33; // 8 pt
constexpr qreal kLine = 44;
constexpr qreal kRowPadding = 0.4; // in lines
constexpr qreal kGap = 16; // on each side of a cell
constexpr qreal kNarrowest = 240;

QFont printFont(QFont font, int pixels, QFont::Weight weight)
{
    font.setPixelSize(pixels);
    font.setWeight(weight);
    font.setHintingPreference(QFont::PreferNoHinting);
    return font;
}

// Measures and paints. If the figures are wider than the paper, the whole page is scaled down.
class Sheet {
public:
    Sheet(const TableExport& table, const QFont& font, const QVector<QStringList>& rows, QSizeF paper)
        : m_table(table), m_font(printFont(font, kFontPx, QFont::Normal)), m_bold(printFont(font, kFontPx, QFont::Bold))
    {
        const QFontMetricsF metrics(m_bold);
        QVector<PrintedColumn> columns;
        QStringList titles;
        for (const Column& column : table.columns) {
            qreal width = metrics.horizontalAdvance(column.title);
            for (const QStringList& row : rows)
                width = std::max(width, metrics.horizontalAdvance(row.at(columns.size())));
            columns.append({width + (2 * kGap) + 2, column.kind == ColumnKind::Text && !column.whole});
            titles << column.title;
        }
        m_widths = fitColumns(columns, paper.width(), kNarrowest);
        m_scale = paper.width() / std::accumulate(m_widths.begin(), m_widths.end(), 0.0);
        m_size = paper / m_scale;
        m_header = rowOf(titles, true);
        QStringList facts;
        for (const Fact& fact : table.facts)
            facts << fact.label + u": "_s + fact.value.simplified().replace(u' ', QChar::Nbsp);
        m_facts = wrapText(facts.join(u"   ·   "_s), m_font, m_size.width() - (2 * kGap));
    }

    PrintedRow rowOf(const QStringList& cells, bool isBold) const
    {
        PrintedRow row{{}, isBold};
        for (qsizetype i = 0; i < cells.size(); ++i)
            row.cells << (m_table.columns.at(i).kind == ColumnKind::Text
                              ? wrapText(cells.at(i), isBold ? m_bold : m_font, m_widths.at(i) - (2 * kGap))
                              : QStringList{cells.at(i)});
        return row;
    }

    qreal bodyLines() const { return ((m_size.height() - tableTop() - heightOf(m_header)) / kLine) - 2; }

    void paint(QPainter& painter, const QVector<PrintedRow>& rows, const QString& left, const QString& right) const
    {
        painter.resetTransform();
        painter.scale(m_scale, m_scale);
        painter.setFont(printFont(m_bold, 2 * kFontPx, QFont::Bold));
        painter.drawText(QPointF(kGap, 1.4 * kLine), m_table.title);
        painter.setFont(m_font);
        paintLines(painter, m_facts, {0, 2 * kLine, m_size.width(), 0}, false);
        const QRectF footer(0, m_size.height() - kLine, m_size.width(), 0);
        paintLines(painter, {left}, footer, false);
        paintLines(painter, {right}, footer, true);
        qreal top = paintRow(painter, m_header, tableTop());
        for (const PrintedRow& row : rows)
            top = paintRow(painter, row, top);
    }

private:
    qreal tableTop() const { return (static_cast<qreal>(m_facts.size()) + 2.6) * kLine; }
    static qreal heightOf(const PrintedRow& row) { return (static_cast<qreal>(row.lineCount()) + kRowPadding) * kLine; }

    static void paintLines(QPainter& painter, const QStringList& lines, const QRectF& box, bool alignsRight)
    {
        const QFontMetricsF metrics(painter.font());
        qreal baseline = box.top() + kFontPx;
        for (const QString& line : lines) {
            const qreal x = alignsRight ? box.right() - kGap - metrics.horizontalAdvance(line) : box.left() + kGap;
            painter.drawText(QPointF(x, baseline), line);
            baseline += kLine;
        }
    }

    qreal paintRow(QPainter& painter, const PrintedRow& row, qreal top) const
    {
        const qreal height = heightOf(row);
        if (row.isBold)
            painter.fillRect(QRectF(0, top, m_size.width(), height), QColor(0xee, 0xee, 0xee));
        painter.fillRect(QRectF(0, top + height - 1, m_size.width(), 1), QColor(0xaa, 0xaa, 0xaa));
        painter.setFont(row.isBold ? m_bold : m_font);
        qreal left = 0;
        for (qsizetype i = 0; i < row.cells.size(); ++i) {
            paintLines(painter, row.cells.at(i), {left, top + (kRowPadding * kLine / 2), m_widths.at(i), 0},
                       isRightAligned(m_table.columns.at(i).kind));
            left += m_widths.at(i);
        }
        return top + height;
    }

    const TableExport& m_table;
    QFont m_font, m_bold;
    QVector<qreal> m_widths;
    qreal m_scale = 1;
    QSizeF m_size;
    PrintedRow m_header;
    QStringList m_facts;
};

} // namespace

PdfWriter::PdfWriter(QIODevice& device, const TableExport& table, PdfStyle style, std::function<Result<void>()> proceed)
    : m_device(device), m_table(table), m_style(std::move(style)), m_proceed(std::move(proceed))
{
}

QString PdfWriter::textOf(const QVariant& cell, ColumnKind kind) const
{
    const Formatter& format = m_style.formatter;
    if (!cell.isValid() || cell.typeId() == QMetaType::QString)
        return cell.toString().simplified();
    if (kind == ColumnKind::Money)
        return format.amount(cell.value<Amount>().minor, cell.value<Amount>().exponent);
    if (kind == ColumnKind::Time)
        return format.date(cell.toLongLong()) + u' ' + format.shortTime(cell.toLongLong());
    return kind == ColumnKind::Number ? format.count(cell.toLongLong()) : machineTextOf(cell, kind);
}

void PdfWriter::addRow(const QVariantList& cells)
{
    QStringList texts;
    for (qsizetype i = 0; i < m_table.columns.size(); ++i)
        texts << textOf(cells.at(i), m_table.columns.at(i).kind);
    m_rows << texts;
}

Result<void> PdfWriter::finish(const QVector<QVariantList>& totals, std::int64_t rowCount)
{
    for (const QVariantList& total : totals)
        addRow(total);
    QPdfWriter pdf(&m_device);
    pdf.setTitle(m_table.title);
    pdf.setCreator(u"Tekil"_s);
    pdf.setResolution(kDpi);
    pdf.setPageLayout({QPageSize(QPageSize::A4), QPageLayout::Landscape, {12, 12, 12, 12}, QPageLayout::Millimeter});
    const Sheet sheet(m_table, m_style.font, m_rows, QSizeF(pdf.width(), pdf.height()));
    QVector<PrintedRow> rows;
    for (const QStringList& cells : std::as_const(m_rows))
        rows << sheet.rowOf(cells, rows.size() >= rowCount);
    const auto pages = paginate(rows, sheet.bodyLines(), kRowPadding);
    QPainter painter;
    if (!painter.begin(&pdf))
        return Error{ErrorCode::IoFailed, m_device.errorString().toStdString()};
    for (qsizetype page = 0; page < pages.size(); ++page) {
        if (const Result<void> allowed = m_proceed(); !allowed)
            return allowed;
        if (page > 0)
            pdf.newPage();
        sheet.paint(painter, pages.at(page), Text::tr("Rows: %1").arg(m_style.formatter.count(rowCount)),
                    Text::tr("Page %1 of %2").arg(page + 1).arg(pages.size()));
    }
    return {};
}

} // namespace tekil::ui

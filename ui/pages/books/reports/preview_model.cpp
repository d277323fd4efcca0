#include "ui/pages/books/reports/preview_model.h"

#include "ui/toolkit/exports/column_totals.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QFontMetrics>

namespace tekil::ui::reports {

namespace {

// As wide as its title and its longest text, in px at 96 dpi. The table sizes the columns of figures itself.
int widthFor(const Column& column, const QVector<QVariantList>& rows, qsizetype index)
{
    constexpr int kLeast = 64, kMost = 360, kPadding = 26;
    const QFontMetrics metrics(faceFont(Face::Body));
    int widest = metrics.horizontalAdvance(column.title);
    if (column.kind == ColumnKind::Text || column.kind == ColumnKind::Person)
        for (const QVariantList& cells : rows)
            widest = std::max(widest, metrics.horizontalAdvance(cells.at(index).toString()));
    return std::clamp(widest * 100 / px(100) + kPadding, kLeast, kMost);
}

} // namespace

PreviewModel::PreviewModel(const TableExport& table, const Rows& rows, QObject* parent)
    : RecordModel(parent), m_columns(table.columns), m_isComplete(rows.size() <= kMaxRows),
      m_reportRows(static_cast<int>(std::min<qsizetype>(rows.size(), kMaxRows)))
{
    ColumnTotals totals(table);
    for (const Row& row : rows.first(m_reportRows)) {
        m_rows << table.cells(row);
        totals.add(m_rows.back());
    }
    const Formatter inZone(formatter().language(), table.zone); // the table would use the window's zone
    for (qsizetype i = 0; i < m_columns.size(); ++i) {
        Column& column = m_columns[i];
        if (column.kind == ColumnKind::Time) {
            column.kind = ColumnKind::Text;
            column.whole = true;
            for (QVariantList& cells : m_rows)
                if (const qint64 us = cells.at(i).toLongLong(); cells.at(i).isValid())
                    cells[i] = QString(inZone.date(us) + u' ' + inZone.shortTime(us));
        }
    }
    if (m_isComplete)
        m_rows << totals.rows();
    for (qsizetype i = 0; i < m_columns.size(); ++i)
        m_columns[i].width = widthFor(m_columns.at(i), m_rows, i);
    // A total that is too large is a text, which a money column would show as zero.
    for (QVariantList& cells : m_rows)
        for (qsizetype i = 0; i < m_columns.size(); ++i)
            if (m_columns.at(i).kind == ColumnKind::Money && cells.at(i).typeId() == QMetaType::QString)
                cells[i].clear();
}

int PreviewModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

} // namespace tekil::ui::reports

#include "ui/toolkit/exports/csv_writer.h"

#include "ui/toolkit/widgets/text/csv.h"

#include <QCoreApplication>
#include <QIODevice>

namespace tekil::ui {

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(CsvWriter)
};

} // namespace

CsvWriter::CsvWriter(QIODevice& device, const TableExport& table, QChar separator)
    : m_device(device), m_table(table), m_separator(separator)
{
    m_device.write("\xEF\xBB\xBF"); // without it, Excel assumes the system's code page
    QStringList titles;
    for (const Column& column : table.columns)
        titles << withoutFormula(column.title, separator);
    writeLine(titles);
}

QString CsvWriter::textOf(const QVariant& cell, ColumnKind kind) const
{
    if (cell.typeId() == QMetaType::QString)
        return withoutFormula(cell.toString(), m_separator);
    QString text = machineTextOf(cell, kind);
    return kind == ColumnKind::Money && m_separator == u';' ? text.replace(u'.', u',') : text;
}

void CsvWriter::writeLine(QStringList cells)
{
    cells.resize(std::max(cells.size(), m_table.columns.size()));
    m_device.write(csvLine(cells, m_separator).toUtf8());
}

void CsvWriter::addRow(const QVariantList& cells)
{
    QStringList texts;
    texts.reserve(m_table.columns.size());
    for (qsizetype i = 0; i < m_table.columns.size(); ++i)
        texts << textOf(cells.at(i), m_table.columns.at(i).kind);
    writeLine(std::move(texts));
}

Result<void> CsvWriter::finish(const QVector<QVariantList>& totals, std::int64_t rowCount)
{
    m_device.write("\r\n");
    for (const QVariantList& total : totals)
        addRow(total);
    writeLine({Text::tr("Rows"), QString::number(rowCount)});
    for (const Fact& fact : m_table.facts)
        writeLine({fact.label, withoutFormula(fact.value, m_separator)});
    return {};
}

} // namespace tekil::ui

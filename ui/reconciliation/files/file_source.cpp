// The list of files as the statement of sql/console/reconciliation gives it.
#include "ui/reconciliation/files/file_source.h"

#include "sql_console.h"
#include "ui/reconciliation/cases/case_words.h"
#include "ui/reconciliation/files/file_words.h"
#include "ui/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

std::int64_t matchedLines(const Row& row)
{
    return row.int64(6) - row.int64(13);
}

} // namespace

QVector<Column> fileColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("FileColumns", text); };
    QVector<Column> columns{
        {u"standing"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Status")), ColumnKind::State, 118, true, false, false},
        {u"name"_s, word(QT_TRANSLATE_NOOP("FileColumns", "File")), ColumnKind::Text, 150, false, false, false},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Provider")), ColumnKind::Text, 76},
        {u"day"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Date")), ColumnKind::Text, 94},
        {u"settled"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Matched")), ColumnKind::Text, 104},
        {u"cases"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Cases")), ColumnKind::Number, 58},
        {u"difference"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Difference")), ColumnKind::Money, 96},
        {u"currency"_s, {}, ColumnKind::Currency, 52},
        {u"proof"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Validation")), ColumnKind::Text, 96},
        {u"imported"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Age")), ColumnKind::Age, 104, false, true},
        {u"by"_s, word(QT_TRANSLATE_NOOP("FileColumns", "Imported by")), ColumnKind::Person, 110},
    };
    for (const int second : {2, 3, 8, 10})
        columns[second].secondary = true;
    columns[0].whole = columns[4].whole = true;
    columns[10].dropOrder = 5;
    columns[2].dropOrder = 4;
    columns[8].dropOrder = 3;
    columns[9].dropOrder = 2;
    columns[3].dropOrder = 1;
    return columns;
}

void adjustFileExport(TableExport& table)
{
    table.useField(u"day"_s, ColumnKind::Text, 4);
    // A sheet needs numbers: the rows read, headers and trailers included, then the matched lines.
    table.setColumn(u"settled"_s, ColumnKind::Number, [](const Row& row) { return qint64(matchedLines(row)); });
    const qsizetype at = std::ranges::find(table.columns, u"settled"_s, &Column::id) - table.columns.begin();
    table.columns.insert(at, {u"read"_s, QCoreApplication::translate("FileColumns", "Read"), ColumnKind::Number});
    table.cells = [others = table.cells, at](const Row& row) {
        QVariantList cells = others(row);
        cells.insert(at, qint64(row.int64(5)));
        return cells;
    };
    table.useField(u"lines"_s, ColumnKind::Number, 6, QCoreApplication::translate("FileColumns", "Lines"));
}

std::optional<QVector<Query>> FileSource::queriesFor(const PageRequest& request) const
{
    ListQuery list(sql::console::reconciliation::files);
    if (request.query.filter == kOpenFiles)
        list.where(u"open"_s, {});
    return QVector<Query>{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
}

RecordRow FileSource::rowOf(const Row& row) const
{
    RecordRow record;
    record.id = QString::number(row.int64(0));
    record.cursor = QString::number(row.int64(1)) + u' ' + record.id;
    const std::int64_t open = row.int64(11);
    const bool isMoney = !row.isNull(14) && !row.isNull(15);
    const std::int64_t currencies = row.int64(17);
    record.cells = {QVariant::fromValue(standingWord(row.text(7), row.text(9), open)),
                    row.text(2),
                    row.text(3),
                    row.isNull(4) ? QVariant() : QVariant(dayWord(row.text(4))),
                    QCoreApplication::translate("FileColumns", "%1 of %2 lines")
                        .arg(formatter().count(matchedLines(row)), formatter().count(row.int64(6))),
                    qint64(row.int64(12)),
                    isMoney ? QVariant::fromValue(Amount{row.int64(14), static_cast<int>(row.int64(16)), row.text(15)})
                            : QVariant(),
                    !isMoney         ? QVariant()
                    : currencies > 1 ? QVariant(u"%1 +%2"_s.arg(row.text(15)).arg(currencies - 1))
                                     : QVariant(row.text(15)),
                    proofWord(row.text(8)),
                    qint64(row.int64(1)),
                    row.text(10)};
    record.pending = row.boolean(18);
    return record;
}

} // namespace tekil::ui::reconciliation

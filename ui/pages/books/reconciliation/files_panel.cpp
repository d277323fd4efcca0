// The newest first: what came last is what is looked for.
#include "ui/pages/books/reconciliation/files_panel.h"

#include "sql_console.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/files/file_words.h"
#include "ui/toolkit/db/scoped_list_source.h"
#include "ui/toolkit/exports/table_export.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

std::int64_t matchedLines(const Row& row)
{
    return row.int64(6) - row.int64(13);
}

QVector<Column> fileColumns()
{
    QVector<Column> columns{
        {u"standing"_s, FilesPanel::tr("Status"), ColumnKind::State, 118, true, false, false},
        {u"name"_s, FilesPanel::tr("File"), ColumnKind::Text, 150, false, false, false},
        {u"provider"_s, FilesPanel::tr("Provider"), ColumnKind::Text, 76},
        {u"day"_s, FilesPanel::tr("Date"), ColumnKind::Text, 94},
        {u"settled"_s, FilesPanel::tr("Matched"), ColumnKind::Text, 104},
        {u"cases"_s, FilesPanel::tr("Cases"), ColumnKind::Number, 58},
        {u"difference"_s, FilesPanel::tr("Difference"), ColumnKind::Money, 96},
        {u"currency"_s, {}, ColumnKind::Currency, 52},
        {u"proof"_s, FilesPanel::tr("Validation"), ColumnKind::Text, 96},
        {u"imported"_s, FilesPanel::tr("Age"), ColumnKind::Age, 104, false, true},
        {u"by"_s, FilesPanel::tr("Imported by"), ColumnKind::Person, 110},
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
    table.columns.insert(at, {u"read"_s, FilesPanel::tr("Read"), ColumnKind::Number});
    table.cells = [others = table.cells, at](const Row& row) {
        QVariantList cells = others(row);
        cells.insert(at, qint64(row.int64(5)));
        return cells;
    };
    table.useField(u"lines"_s, ColumnKind::Number, 6, FilesPanel::tr("Lines"));
}

RecordRow fileRow(const Row& row)
{
    RecordRow record;
    record.id = QString::number(row.int64(0));
    record.cursor = QString::number(row.int64(1)) + u' ' + record.id;
    const std::int64_t open = row.int64(11);
    const bool isMoney = !row.isNull(14) && !row.isNull(15);
    const std::int64_t currencies = row.int64(17);
    record.cells = {
        QVariant::fromValue(standingWord(row.text(7), row.text(9), open)),
        row.text(2),
        row.text(3),
        row.isNull(4) ? QVariant() : QVariant(dayWord(row.text(4))),
        FilesPanel::tr("%1 of %2 lines").arg(formatter().count(matchedLines(row)), formatter().count(row.int64(6))),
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

} // namespace

FilesPanel::FilesPanel(Session* session)
    : ListPage(session,
               {.id = u"files"_s,
                .columns = fileColumns,
                .source = new ScopedListSource(session, sql::console::reconciliation::files, u":cursor_us"_s, fileRow),
                .detail = new FileDetail(session),
                .sortColumn = u"imported"_s,
                .scopes = {kAllFiles, kOpenFiles},
                .adjustExport = adjustFileExport})
{
    start();
}

EmptyText FilesPanel::emptyText() const
{
    if (filter() == kOpenFiles)
        return {EmptyText::Kind::AllDone, tr("No files need attention."), tr("All imported lines are reconciled."),
                tr("Show all files")};
    return {EmptyText::Kind::NothingYet, tr("No settlement files have been imported."),
            tr("Drop one here or press Ctrl+O."), tr("Import a file…")};
}

void FilesPanel::onEmptyAction()
{
    if (filter() == kOpenFiles)
        showFiltered(kAllFiles);
    else
        Q_EMIT importWanted();
}

void FilesPanel::retranslate()
{
    scopes()->setWord(kAllFiles, tr("All"));
    scopes()->setWord(kOpenFiles, tr("Needs attention"));
    scopes()->setAccessibleName(tr("File filter"));
}

} // namespace tekil::ui::reconciliation

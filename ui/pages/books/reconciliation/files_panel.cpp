// The newest first: what came last is what is looked for.
#include "ui/pages/books/reconciliation/files_panel.h"

#include "sql_console.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/files/file_words.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/exports/table_export.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/role_words.h"

#include <QRegularExpression>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

std::int64_t matchedLines(const Row& row)
{
    return row.int64("line_count") - row.int64("lines");
}

Cells fileCells(const Row& row)
{
    const std::int64_t currencies = row.int64("currencies");
    const QString currency = currencies > 1 ? u"%1 +%2"_s.arg(row.text("currency")).arg(currencies - 1)
                                            : row.text("currency");
    return {{"standing", standingWord(row.text("state"), row.text("consequences"), row.int64("open"))},
            {"day", row.isNull("day") ? QString() : dayWord(row.text("day"))},
            {"settled", FilesPanel::tr("%1 of %2 lines")
                            .arg(formatter().count(matchedLines(row)), formatter().count(row.int64("line_count")))},
            {"currency", row.isNull("difference_minor") ? QString() : currency},
            {"proof", proofWord(row.text("proof"))}};
}

ListDeclaration fileList()
{
    using enum ColumnKind;
    return {
        .statement = ListQuery(sql::console::reconciliation::files),
        .columns = {Column{u"standing"_s, FilesPanel::tr("Status"), State, 118}.pinned().uncut(),
                    Column{u"name"_s, FilesPanel::tr("File"), Text, 150}.required(),
                    Column{u"provider"_s, FilesPanel::tr("Provider"), Text, 76}.quiet(4),
                    Column{u"day"_s, FilesPanel::tr("Date"), Text, 94}.quiet(1),
                    Column{u"settled"_s, FilesPanel::tr("Matched"), Text, 104}.uncut(),
                    Column{u"cases"_s, FilesPanel::tr("Cases"), Number, 58},
                    Column{u"difference"_s, FilesPanel::tr("Difference"), Money, 96}.from("difference_minor"),
                    Column{u"currency"_s, {}, Currency, 52},
                    Column{u"proof"_s, FilesPanel::tr("Validation"), Text, 96}.quiet(3),
                    Column{u"imported"_s, FilesPanel::tr("Age"), Age, 104}.from("imported_us").withSort().dropped(2),
                    Column{u"by"_s, FilesPanel::tr("Imported by"), Person, 110}.from("imported_by").quiet(5)},
        .id = "file_id",
        .cursor = {{u":cursor_us"_s, "imported_us"}, {u":cursor_id"_s, "file_id"}},
        .cells = fileCells,
        .scopes = {{kAllFiles, FilesPanel::tr("All")}, {kOpenFiles, FilesPanel::tr("Needs attention")}}};
}

void adjustFileExport(TableExport& table)
{
    table.useField(u"day"_s, ColumnKind::Text, "day");
    // A sheet needs numbers: the rows read, headers and trailers included, then the matched lines.
    table.setColumn(u"settled"_s, ColumnKind::Number, [](const Row& row) { return qint64(matchedLines(row)); });
    const qsizetype at = std::ranges::find(table.columns, u"settled"_s, &Column::id) - table.columns.begin();
    table.columns.insert(at, {u"read"_s, FilesPanel::tr("Read"), ColumnKind::Number});
    table.cells = [others = table.cells, at](const Row& row) {
        QVariantList cells = others(row);
        cells.insert(at, qint64(row.int64("read_count")));
        return cells;
    };
    table.useField(u"lines"_s, ColumnKind::Number, "line_count", FilesPanel::tr("Lines"));
}

} // namespace

FilesPanel::FilesPanel(Session* session)
    : ListPage(session, {.id = u"files"_s,
                         .source = new ListSource(session, fileList()),
                         .detail = new FileDetail(session),
                         .pageId = u"reconciliation"_s,
                         .sortColumn = u"imported"_s,
                         .actions = {{u"import"_s, tr("Import…")}, {u"profiles"_s, tr("Profiles")}},
                         .adjustExport = adjustFileExport})
{
    acts()->button(u"import"_s)->setLineIcon(Icon::Import);
    acts()->button(u"import"_s)->setKeyCap(u"Ctrl+O"_s);
    acts()->button(u"import"_s)->setShortcut({}); // the window has it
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
        trigger(u"import"_s);
}

void FilesPanel::updateActions()
{
    acts()->setObstacle(u"import"_s, whyNot(session()->facts().role, u"operations"_s));
}

void FilesPanel::trigger(const QString& action)
{
    Q_EMIT listWanted(action, {});
}

// A file's name has a dot, a case has a number: of other words nothing is asked.
void FilesPanel::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    static const QRegularExpression number(u"\\A[0-9]{1,18}\\z"_s);
    session()->cancel(m_find);
    const QString wanted = text.trimmed();
    const bool isNumber = number.match(wanted).hasMatch();
    if (!isNumber && !wanted.contains(u'.'))
        return then({});
    const Query query = statement(sql::console::reconciliation::find,
                                  {{u":number"_s, isNumber ? QVariant(wanted.toLongLong()) : QVariant()},
                                   {u":part"_s, isNumber ? QVariant() : QVariant(u'%' + likeEscaped(wanted) + u'%')}});
    m_find = session()->ask(Lane::Inspector, {query}, this, [then](const Answer& got) {
        FindAnswer answer;
        if (got.failed())
            answer.problem = problemOf(*got.error).what;
        else
            for (const Row& row : got.rows.front())
                answer.hits << hitOf(row);
        then(answer);
    });
}

FindHit FilesPanel::hitOf(const Row& row)
{
    const bool isCase = !row.isNull(2);
    FindHit hit;
    hit.id = row.text(0);
    hit.icon = Icon::Reconciliation;
    hit.title = isCase ? caseWords(row.text(2)).name : row.text(1);
    hit.detail = row.isNull(3) ? formatter().full(row.int64(4))
                               : row.text(3) + u" · "_s + formatter().full(row.int64(4));
    hit.by = isCase ? tr("case %1").arg(row.text(1)) : tr("settlement file");
    return hit;
}

} // namespace tekil::ui::reconciliation

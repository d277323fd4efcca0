#include "ui/toolkit/exports/export_job.h"

#include "core/base/clock.h"
#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/exports/column_totals.h"
#include "ui/toolkit/exports/csv_writer.h"
#include "ui/toolkit/exports/pdf_writer.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QSaveFile>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ExportJob)
};

void addCurrencyColumn(TableExport& table)
{
    const auto has = [&table](ColumnKind kind) {
        return std::ranges::any_of(table.columns, [kind](const Column& column) { return column.kind == kind; });
    };
    if (has(ColumnKind::Money) && !has(ColumnKind::Currency)) {
        table.columns.append({.id = u"currency"_s, .title = {}, .kind = ColumnKind::Currency});
        table.cells = [others = table.cells, count = table.columns.size()](const Row& row) {
            QVariantList cells = others(row);
            cells.resize(count);
            for (qsizetype i = 0; i + 1 < count; ++i)
                if (cells.at(i).metaType() == QMetaType::fromType<Amount>())
                    cells.back() = cells.at(i).value<Amount>().currency;
            return cells;
        };
    }
    for (Column& column : table.columns)
        if (column.kind == ColumnKind::Currency)
            column.title = Text::tr("Currency");
}

// The typed filter may be relative ("today"), so the audit entry also has the values that the statement used.
// Admins read the audit log but not customer data: a customer or holder is masked, and its typed filter left out.
QJsonObject filterOf(const TableExport& table)
{
    QJsonObject filter{{u"text"_s, table.filter.left(1'000)}}, values;
    for (const auto& [name, value] : table.query.values) {
        if (name == u":customer"_s || name == u":owner"_s) {
            values.insert(name.mid(1), QString(u"•••"_s + value.toString().remove(u'%').right(2)));
            filter.remove(u"text"_s);
        } else if (name != u":limit"_s) {
            values.insert(name.mid(1), value.toString().left(1'000));
        }
    }
    filter.insert(u"values"_s, values);
    return filter;
}

struct ExportJob {
    TableExport table;
    ExportFormat format;
    QString path;
    PdfStyle style;

    Result<void> operator()(TaskContext& context) const
    {
        QSaveFile file(path);
        if (!file.open(QIODevice::WriteOnly))
            return fileError(file);
        const Result<std::int64_t> total = count(context);
        if (!total)
            return total.error();
        Result<void> result = context.reportProgress(0, *total);
        if (result)
            result = auditExport(context, table.subject, format == ExportFormat::Pdf ? u"pdf"_s : u"csv"_s,
                                 filterOf(table), *total);
        if (result)
            result = write(context, file, *total);
        if (result && !file.commit())
            return fileError(file);
        return result;
    }

    Result<std::int64_t> count(TaskContext& context) const
    {
        const bool isPdf = format == ExportFormat::Pdf;
        Query query = table.limitedTo(isPdf ? std::optional(kMaxPdfRows + 1) : std::nullopt);
        query.text = statement(sql::console::exports::count).text.replace(u"exported"_s, query.text);
        const Result<Rows> rows = context.connection().run(query);
        if (!rows)
            return rows.error();
        if (isPdf && rows->front().int64(0) > kMaxPdfRows)
            return Error{ErrorCode::Refused,
                         Text::tr("A PDF can have at most %1 rows. Select a shorter period, or save as CSV.")
                             .arg(style.formatter.count(kMaxPdfRows))
                             .toStdString()};
        return rows->front().int64(0);
    }

    Result<void> write(TaskContext& context, QSaveFile& file, std::int64_t total) const
    {
        std::int64_t done = 0;
        const auto report = [&] { return context.reportProgress(done, total); };
        std::unique_ptr<TableWriter> writer;
        if (format == ExportFormat::Pdf)
            writer = std::make_unique<PdfWriter>(file, table, style, report);
        else
            writer = std::make_unique<CsvWriter>(file, table, format == ExportFormat::Csv ? u',' : u';');
        ColumnTotals totals(table);
        Result<void> result = context.connection().stream(table.limitedTo({}), [&](const Rows& rows) -> Result<void> {
            QVector<QVariantList> records;
            const Result<void> converted = context.onGuiThread([&] {
                for (const Row& row : rows)
                    records << table.cells(row);
            });
            if (!converted)
                return converted.error();
            for (const QVariantList& cells : std::as_const(records)) {
                writer->addRow(cells);
                totals.add(cells);
            }
            done += rows.size();
            return file.error() == QFileDevice::NoError ? report() : fileError(file);
        });
        if (result)
            result = writer->finish(totals.rows(), done);
        return result ? report() : result;
    }
};

} // namespace

Error fileError(const QSaveFile& file)
{
    return {ErrorCode::IoFailed, file.errorString().toStdString()};
}

Result<void> auditExport(const TaskContext& context, const QString& subject, const QString& format,
                         const QJsonObject& filter, std::int64_t rows)
{
    const QString json = QString::fromUtf8(QJsonDocument(filter).toJson(QJsonDocument::Compact));
    const Result<Rows> outcome = context.write(statement(
        sql::console::exports::record,
        {{u":subject"_s, subject}, {u":format"_s, format}, {u":filter"_s, json}, {u":rows"_s, qint64{rows}}}));
    if (!outcome)
        return outcome.error();
    if (outcome->front().text(0) != u"done"_s)
        return Error{ErrorCode::PermissionDenied, "the operator is disabled"};
    return {};
}

Task::Work exportWork(const Session& session, TableExport table, ExportFormat format, const QString& path)
{
    addCurrencyColumn(table);
    const std::int64_t now = session.serverNowUs();
    if (table.facts.isEmpty() && !table.filter.isEmpty())
        table.facts.append({Text::tr("Filter"), table.filter});
    table.facts.append({Text::tr("Exported by"), session.facts().login});
    table.facts.append({Text::tr("Exported at"),
                        format == ExportFormat::Pdf ? formatter().full(now) : QString::fromStdString(rfc3339(now))});
    PdfStyle style{{formatter().language(), table.zone.isValid() ? table.zone : formatter().zone()},
                   faceFont(Face::Body)};
    return ExportJob{std::move(table), format, path, std::move(style)};
}

} // namespace tekil::ui

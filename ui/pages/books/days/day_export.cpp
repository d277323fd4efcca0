#include "ui/pages/books/days/day_export.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/exports/export_job.h"

#include <QCoreApplication>
#include <QSaveFile>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

struct DayExport {
    Q_DECLARE_TR_FUNCTIONS(DayExport)

public:
    QString first, last, report, path;
    bool withTotals;
    ExportOptions options;

    QString period() const { return first == last ? last : first + u".."_s + last; }

    Result<void> operator()(TaskContext& context) const
    {
        QSaveFile file(path);
        if (!file.open(QIODevice::WriteOnly))
            return fileError(file);
        QVector<std::pair<QString, QVariant>> values{
            {u":first_day"_s, first},
            {u":last_day"_s, last},
            {u":report"_s, report},
            {u":is_summed"_s, options.isSummed},
            {u":chart"_s, options.chart ? QVariant(QString::fromLatin1(options.chart->toHex())) : QVariant()}};
        const Result<Rows> counted = context.connection().run(statement(sql::console::days::exportCount, values));
        if (!counted)
            return counted.error();
        if (counted->isEmpty())
            return Error{ErrorCode::Refused, tr("Only closed days can be exported.").toStdString()};
        const std::int64_t total = counted->front().int64(0);
        Result<void> result = auditExport(context, u"report day/"_s + report, u"csv"_s, {{u"text"_s, period()}}, total);
        std::int64_t done = 0;
        const auto write = [&](const Rows& lines) -> Result<void> {
            for (const Row& line : lines)
                file.write(line.text(0).toUtf8() + "\r\n");
            done = std::min<std::int64_t>(total, done + lines.size());
            return file.error() == QFileDevice::NoError ? context.reportProgress(done, total) : fileError(file);
        };
        values.append({u":with_totals"_s, withTotals});
        if (result)
            result = context.connection().stream(statement(sql::console::days::exportLines, values), write);
        if (result && !file.commit())
            return fileError(file);
        return result;
    }
};

} // namespace

void exportDays(QWidget* owner, const Session& session, const QString& first, const QString& last,
                const QString& report, const ExportOptions& options)
{
    const bool isCsv = report != u"hledger";
    const QStringList types = isCsv ? QStringList{DayExport::tr("CSV with control totals (*.csv)"),
                                                  DayExport::tr("CSV without control totals (*.csv)")}
                                    : QStringList{DayExport::tr("hledger journal (*.journal)")};
    chooseExportFile(
        owner, first == last ? report : report + u'-' + first, isCsv ? u"csv"_s : u"journal"_s, types,
        [owner, &session, first, last, report, options](const QString& path, qsizetype type) {
            const DayExport work{first, last, report, path, type == 0, options};
            runExport(owner, session, work.period(), path, work);
        },
        QDate::fromString(last, Qt::ISODate));
}

} // namespace tekil::ui::days

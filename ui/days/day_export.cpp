#include "ui/days/day_export.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/exports/export_dialog.h"
#include "ui/exports/export_job.h"

#include <QCoreApplication>
#include <QSaveFile>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

struct DayExport {
    Q_DECLARE_TR_FUNCTIONS(DayExport)

public:
    QString day, report, path;
    bool withTotals;

    Result<void> operator()(TaskContext& context) const
    {
        QSaveFile file(path);
        if (!file.open(QIODevice::WriteOnly))
            return fileError(file);
        const Result<Rows> counted = context.connection().run(
            statement(sql::console::days::exportCount, {{u":day"_s, day}, {u":report"_s, report}}));
        if (!counted)
            return counted.error();
        if (counted->isEmpty())
            return Error{ErrorCode::Refused, tr("This day is not closed.").toStdString()};
        const std::int64_t total = counted->front().int64(0);
        Result<void> result = auditExport(context, u"report day/"_s + report, u"csv"_s, {{u"text"_s, day}}, total);
        std::int64_t done = 0;
        const auto write = [&](const Rows& lines) -> Result<void> {
            for (const Row& line : lines)
                file.write(line.text(0).toUtf8() + "\r\n");
            done = std::min<std::int64_t>(total, done + lines.size());
            return file.error() == QFileDevice::NoError ? context.reportProgress(done, total) : fileError(file);
        };
        if (result)
            result = context.connection().stream(
                statement(sql::console::days::exportLines,
                          {{u":day"_s, day}, {u":report"_s, report}, {u":with_totals"_s, withTotals}}),
                write);
        if (result && !file.commit())
            return fileError(file);
        return result;
    }
};

} // namespace

void exportDay(QWidget* owner, const Session& session, const QString& day, const QString& report)
{
    chooseExportFile(
        owner, report, u"csv"_s,
        {DayExport::tr("CSV with control totals (*.csv)"), DayExport::tr("CSV without control totals (*.csv)")},
        [owner, &session, day, report](const QString& path, qsizetype type) {
            runExport(owner, session, day, path, DayExport{day, report, path, type == 0});
        },
        QDate::fromString(day, Qt::ISODate));
}

} // namespace tekil::ui::days

#include "app/bench/console_runs/export_run.h"

#include "ui/pages/transactions/payments/payment_source.h"
#include "ui/toolkit/exports/export_job.h"

#include <QElapsedTimer>
#include <QEventLoop>
#include <QFileInfo>

#include <sys/resource.h>

namespace tekil::ui::bench {

using namespace Qt::Literals::StringLiterals;

Result<ExportRun> exportPayments(const Profile& profile, const QString& password, std::int64_t rows,
                                 const QString& path)
{
    Session session(profile, password);
    const payments::PaymentSource source(&session);
    std::optional<TableExport> table = listExport(u"payments"_s, {}, source, {});
    if (!table)
        return Error{ErrorCode::InvalidArgument, "the list of payments has no statement"};
    if (rows > 0) {
        table->query.text.replace(u":limit"_s, QString::number(rows));
        table->query.values.clear();
    }
    QElapsedTimer timer;
    timer.start();
    ExportRun run;
    Result<void> result;
    QEventLoop loop;
    const Task task(session, exportWork(session, *table, ExportFormat::Csv, path));
    QObject::connect(&task, &Task::progressed, &loop, [&run](qint64 done) { run.rows = done; });
    QObject::connect(&task, &Task::finished, &loop, [&](const Result<void>& finished) {
        result = finished;
        loop.quit();
    });
    loop.exec();
    if (!result)
        return result.error();
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    return ExportRun{run.rows, QFileInfo(path).size(), usage.ru_maxrss, timer.elapsed()};
}

} // namespace tekil::ui::bench

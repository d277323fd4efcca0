// Column by column, in the order of sql/console/uploads.
#include "ui/pages/books/reconciliation/imports/import_job.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace sqlUploads = sql::console::uploads;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(ImportJob)
};

} // namespace

Query jobQuery(const QString& jobId)
{
    return statement(sqlUploads::job, {{u":job_id"_s, jobId}});
}

Query lastJobQuery()
{
    return statement(sqlUploads::lastJob);
}

std::optional<ImportJob> jobOf(const Rows& rows)
{
    if (rows.isEmpty())
        return std::nullopt;
    const Row& row = rows.front();
    const auto number = [&](int column) {
        return row.isNull(column) ? std::nullopt : std::optional<std::int64_t>(row.int64(column));
    };
    ImportJob job;
    job.id = row.text(0);
    job.isImport = row.text(1) == u"import"_s;
    job.state = row.text(2);
    job.phase = row.text(3);
    job.doneBytes = number(4);
    job.totalBytes = number(5);
    job.problem = StoredReason::fromColumns(row.text(6), row.text(16));
    job.fileId = row.int64Or(7, 0);
    job.result = QJsonDocument::fromJson(row.text(8).toUtf8()).object();
    job.uploadId = row.text(9);
    job.fileName = row.text(10);
    job.providerId = number(11);
    job.profile = row.text(12);
    job.sheet = row.text(15);
    job.engineRuns = row.boolean(13);
    job.requestedUs = row.int64(14);
    return job;
}

Act startJobAct(JobKind kind, const QString& uploadId, const Reading& reading, const QString& fileName)
{
    const bool isImport = kind == JobKind::Import;
    QJsonObject options;
    if (!reading.sheet.isEmpty())
        options.insert(u"sheet", reading.sheet);
    if (reading.headerRow > 0)
        options.insert(u"headerRow", reading.headerRow);
    if (!reading.draft.isEmpty())
        options.insert(u"draft", reading.draft);
    return {statement(sqlUploads::startJob,
                      {{u":kind"_s, isImport                  ? u"import"_s
                                    : kind == JobKind::Survey ? u"survey"_s
                                                              : u"preview"_s},
                       {u":options"_s, QString::fromUtf8(QJsonDocument(options).toJson(QJsonDocument::Compact))},
                       {u":upload_id"_s, uploadId},
                       {u":provider_id"_s, reading.providerId ? QVariant(qlonglong(*reading.providerId))
                                                              : QVariant(QMetaType::fromType<qlonglong>())},
                       {u":profile"_s, reading.profile.isEmpty() ? QVariant(QMetaType::fromType<QString>())
                                                                 : QVariant(reading.profile)}}),
            isImport ? Words::tr("import %1", "a file").arg(fileName)
                     : Words::tr("preview %1", "a file").arg(fileName)};
}

Act cancelJobAct(const ImportJob& job)
{
    return {statement(sqlUploads::cancelJob, {{u":job_id"_s, job.id}}),
            Words::tr("cancel the import of %1", "a file").arg(job.fileName)};
}

Act dropAct(const QString& uploadId, const QString& fileName)
{
    return {statement(sqlUploads::drop, {{u":upload_id"_s, uploadId}}),
            Words::tr("discard the upload %1", "a file").arg(fileName)};
}

QString phaseWords(const ImportJob& job)
{
    if (job.state == u"queued"_s)
        return job.engineRuns ? Words::tr("Waiting for an engine")
                              : Words::tr("Queued since %1: no running engine has the reconcile role")
                                    .arg(formatter().shortTime(job.requestedUs));
    if (job.phase == u"reading"_s)
        return Words::tr("Validating the file");
    if (job.phase == u"storing"_s)
        return Words::tr("Importing lines");
    if (job.phase == u"matching"_s)
        return Words::tr("Matching lines to payments");
    return Words::tr("Starting");
}

} // namespace tekil::ui::reconciliation

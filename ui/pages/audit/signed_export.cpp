#include "ui/pages/audit/signed_export.h"

#include "sql_console.h"
#include "ui/pages/audit/chain_reader.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/exports/export_job.h"

#include <QCoreApplication>
#include <QSaveFile>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(SignedExport)
};

} // namespace

Result<void> writeSignedExport(TaskContext& context, SignedExport& file)
{
    const Result<Rows> ranges = context.connection().run(statement(
        sql::console::audit::range, {{u":from_us"_s, qint64{file.fromUs}}, {u":until_us"_s, qint64{file.untilUs}}}));
    if (!ranges)
        return ranges.error();
    const Row& range = ranges->front();
    if (range.isNull(1))
        return Error{ErrorCode::Refused,
                     Text::tr("This period has no sealed entries. A running engine seals new entries within seconds.")
                         .toStdString()};
    file.first = range.int64(0);
    file.last = range.int64(1);
    QSaveFile out(file.path);
    if (!out.open(QIODevice::WriteOnly))
        return fileError(out);
    out.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner);
    Result<void> audited = auditExport(context, u"audit log"_s, u"signed"_s,
                                       {{u"from"_s, qint64{file.first}}, {u"to"_s, qint64{file.last}}},
                                       file.last - file.first + 1);
    if (!audited)
        return audited;
    const auto writeLine = [&out](const std::string& line) { out.write(QByteArray::fromStdString(line + '\n')); };
    writeLine(tekil::audit::headerLine(file.first, file.last, hashIn(range, 2)));
    const Result<void> read = readChain(context, file.first, file.last, [&](const ChainLink& link) {
        writeLine(lineOf(link.entry, link.hash));
        if (link.seal) {
            writeLine(lineOf(*link.seal));
            file.keyId = QString::fromStdString(link.seal->keyId);
        }
    });
    return read && !out.commit() ? fileError(out) : read;
}

} // namespace tekil::ui::audit

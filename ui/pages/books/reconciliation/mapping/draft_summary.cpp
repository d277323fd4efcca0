#include "ui/pages/books/reconciliation/mapping/draft_summary.h"

#include "ui/records/files/file_words.h"
#include "ui/records/files/stored_reason.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(DraftSummary)
};

QString totalsOf(const FileReport& report)
{
    QStringList totals;
    for (const Fact& sum : sumFacts(report))
        totals << sum.value;
    return totals.isEmpty() ? Text::tr("No lines were read.") : totals.join(u'\n');
}

QString countsOf(const QJsonObject& result)
{
    QStringList counts;
    const QJsonObject kinds = result[u"kinds"].toObject();
    for (auto kind = kinds.begin(); kind != kinds.end(); ++kind)
        counts << lineKindWord(kind.key()) + u": "_s + formatter().count(kind->toInteger());
    if (const qint64 pending = result[u"provisional"].toInteger(); pending > 0)
        counts << Text::tr("pending: %1").arg(formatter().count(pending));
    if (const qint64 failed = result[u"skippedAsFailed"].toInteger(); failed > 0)
        counts << Text::tr("skipped as failed: %1").arg(formatter().count(failed));
    return counts.join(u" · "_s);
}

} // namespace

ActMessage summaryOf(const ImportJob& preview)
{
    using Kind = MessageBand::Kind;
    if (!preview.isDone())
        return {Kind::Failed, Text::tr("The file cannot be read with this mapping."), preview.problem.text()};
    const FileReport report = reportOf(preview.result);
    if (const QString problem = preview.result[u"problem"].toString(); !problem.isEmpty())
        return {Kind::Failed, totalsOf(report), StoredReason(problem, preview.result[u"reason"].toObject()).text()};
    if (const QVector<PreviewRow> rejects = previewRejectsOf(preview.result); !rejects.isEmpty())
        return {Kind::Warning, totalsOf(report),
                Text::tr("Rejected rows: %1. The first is in line %2: %3")
                    .arg(formatter().count(report.rejected), formatter().count(rejects.front().physicalLine),
                         rejects.front().why.text())};
    const QString check = report.proof == u"unproved"_s
                              ? Text::tr("No total in the file confirms this. Compare it with your bank's figures.")
                              : Text::tr("The file's own totals or balances agree.");
    return {Kind::Quiet, totalsOf(report),
            (QStringList{countsOf(preview.result) + u". "_s + check} + noteTexts(report).mid(0, 1)).join(u'\n')};
}

} // namespace tekil::ui::reconciliation

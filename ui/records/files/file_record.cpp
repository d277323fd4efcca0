// Column by column, in the order of sql/console/reconciliation; member by member, as an engine's job tells it.
#include "ui/records/files/file_record.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace sqlRoom = sql::console::reconciliation;

namespace {

// "23756.90" as the engine writes it: its decimals are the currency's.
Amount amountOf(const QString& decimal, const QString& currency)
{
    const qsizetype point = decimal.indexOf(u'.');
    return {QString(decimal).remove(u'.').toLongLong(), point < 0 ? 0 : static_cast<int>(decimal.size() - point - 1),
            currency};
}

QVector<Finding> findingsOf(const QJsonArray& all)
{
    QVector<Finding> findings;
    for (const QJsonValue one : all) {
        const QJsonObject finding = one.toObject();
        findings << Finding{finding.value(u"physicalLine"_s).toInteger(),
                            {finding.value(u"what"_s).toString(), finding.value(u"reason"_s).toObject()},
                            finding.value(u"declared"_s).toString(),
                            finding.value(u"computed"_s).toString(),
                            finding.value(u"holds"_s).toBool()};
    }
    return findings;
}

QVector<CurrencySum> sumsOf(const QJsonObject& all)
{
    QVector<CurrencySum> sums;
    for (auto one = all.begin(); one != all.end(); ++one) {
        const QJsonObject sum = one.value().toObject();
        sums << CurrencySum{
            one.key(), sum.value(u"lines"_s).toInteger(), amountOf(sum.value(u"gross"_s).toString(), one.key()),
            amountOf(sum.value(u"fee"_s).toString(), one.key()), amountOf(sum.value(u"net"_s).toString(), one.key())};
    }
    return sums;
}

QMap<QString, std::int64_t> countsOf(const QJsonObject& all)
{
    QMap<QString, std::int64_t> counts;
    for (auto one = all.begin(); one != all.end(); ++one)
        counts.insert(one.key(), one.value().toInteger());
    return counts;
}

QJsonDocument jsonIn(const Row& row, int column)
{
    return QJsonDocument::fromJson(row.text(column).toUtf8());
}

} // namespace

QVector<Query> fileQueries(std::int64_t fileId)
{
    return {statement(sqlRoom::fileRecord, {{u":file_id"_s, qlonglong(fileId)}}),
            statement(sqlRoom::fileRules, {{u":file_id"_s, qlonglong(fileId)}})};
}

std::optional<FileRecord> fileOf(const Answer& answer)
{
    TEKIL_CHECK(!answer.failed() && answer.rows.size() == 2);
    if (answer.rows.at(0).isEmpty())
        return std::nullopt;
    const Row& row = answer.rows.at(0).front();
    FileRecord record;
    record.id = row.int64(0);
    record.name = row.text(1);
    record.channel = row.text(6);
    record.state = row.text(7);
    record.sha256 = row.text(18);
    record.consequences = row.text(19);
    record.importedBy = row.text(20);
    record.importedUs = row.int64(21);
    record.coversFromUs = row.int64Or(22, 0);
    record.coversToUs = row.int64Or(23, 0);
    record.open = row.int64(25);
    record.requestId = row.text(26);
    record.bytes = row.int64(27);
    if (!row.isNull(29))
        record.postedLines = row.int64(29);
    record.questions = reasonsOf(jsonIn(row, 30).array());
    FileReport& report = record.report;
    report.provider = row.text(2);
    report.profile = row.text(3);
    report.format = row.text(4);
    report.kind = row.text(5);
    if (record.isKeptAside())
        report.why = StoredReason::fromColumns(row.text(8), row.text(28));
    else
        report.isUnvouched = record.isHeld() && !row.isNull(8);
    report.proof = row.text(9);
    report.completeness = row.text(10);
    report.findings = findingsOf(jsonIn(row, 11).array());
    report.sums = sumsOf(jsonIn(row, 12).object());
    report.read = row.int64(13);
    report.inserted = row.int64(14);
    report.known = row.int64(15);
    report.skipped = row.int64(16);
    report.rejected = row.int64(17);
    for (const Row& rule : answer.rows.at(1))
        report.rules.insert(rule.text(0), rule.int64(1));
    return record;
}

Query foreseenQuery(std::int64_t fileId)
{
    return statement(sql::console::actions::preview, {{u":kind"_s, u"apply_settlement"_s},
                                                      {u":object_id"_s, QString::number(fileId)},
                                                      {u":amount_minor"_s, QVariant(QMetaType::fromType<qlonglong>())},
                                                      {u":evidence"_s, u"{}"_s}});
}

QMap<QString, std::int64_t> foreseenOf(const Rows& rows)
{
    const QJsonObject effect = rows.isEmpty() ? QJsonObject() : jsonIn(rows.front(), 0).object();
    QMap<QString, std::int64_t> follows = countsOf(effect.value(u"cases"_s).toObject());
    const QJsonArray totals = effect.value(u"totals"_s).toArray();
    for (const QJsonValue one : totals)
        follows[one.toObject().value(u"verdict"_s).toString()] += one.toObject().value(u"count"_s).toInteger();
    return follows;
}

FileReport reportOf(const QJsonObject& result)
{
    const auto text = [&](const QString& member) { return result.value(member).toString(); };
    const auto number = [&](const QString& member) { return result.value(member).toInteger(); };
    const QJsonObject import = result.value(u"import"_s).toObject();
    FileReport report;
    report.provider = import.value(u"provider"_s).toString();
    report.profile = text(u"profile"_s);
    report.format = text(u"format"_s);
    report.kind = text(u"kind"_s);
    report.charset = text(u"charset"_s);
    report.separator = text(u"separator"_s);
    report.proof = text(u"proof"_s);
    report.completeness = text(u"completeness"_s);
    const QString why = import.value(u"why"_s).toString();
    if (import.value(u"state"_s) == u"quarantined"_s)
        report.why = {why, import.value(u"reason"_s).toObject()};
    else
        report.isUnvouched = !why.isEmpty();
    report.findings = findingsOf(result.value(u"findings"_s).toArray());
    report.sums = sumsOf(result.value(u"sums"_s).toObject());
    report.read = number(u"read"_s);
    report.skipped = number(u"skipped"_s);
    report.rejected = number(u"rejected"_s);
    report.inserted = import.value(u"inserted"_s).toInteger();
    report.known = import.value(u"alreadyKnown"_s).toInteger();
    report.knownFrom = countsOf(import.value(u"knownFrom"_s).toObject());
    report.rules = countsOf(import.value(u"matches"_s).toObject());
    report.follows = countsOf(result.value(u"wouldApply"_s).toObject());
    return report;
}

QVector<PreviewRow> previewLinesOf(const QJsonObject& result)
{
    QVector<PreviewRow> rows;
    const QJsonArray lines = result.value(u"firstLines"_s).toArray();
    for (const QJsonValue one : lines) {
        const QJsonObject line = one.toObject(), references = line.value(u"references"_s).toObject();
        PreviewRow row;
        row.physicalLine = line.value(u"physicalLine"_s).toInteger();
        row.eventUs = line.value(u"eventUs"_s).toInteger();
        row.kind = line.value(u"kind"_s).toString();
        row.raw = line.value(u"raw"_s).toString().trimmed();
        for (const QString& name : {u"provider"_s, u"merchant"_s, u"operation"_s, u"bank"_s, u"endToEnd"_s})
            if (row.reference.isEmpty())
                row.reference = references.value(name).toString();
        for (const QString& name : {u"gross"_s, u"net"_s})
            if (const QJsonObject money = line.value(name).toObject(); !row.amount && !money.isEmpty())
                row.amount = amountOf(money.value(u"amount"_s).toString(), money.value(u"currency"_s).toString());
        rows << row;
    }
    return rows;
}

QVector<PreviewRow> previewRejectsOf(const QJsonObject& result)
{
    QVector<PreviewRow> rows;
    const QJsonArray rejects = result.value(u"rejects"_s).toArray();
    for (const QJsonValue one : rejects) {
        const QJsonObject reject = one.toObject();
        PreviewRow row;
        row.physicalLine = reject.value(u"physicalLine"_s).toInteger();
        row.why = {reject.value(u"why"_s).toString(), reject.value(u"reason"_s).toObject()};
        row.raw = reject.value(u"raw"_s).toString().trimmed();
        rows << row;
    }
    return rows;
}

} // namespace tekil::ui::reconciliation

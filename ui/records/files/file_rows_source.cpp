// Three lists with one cursor each, by number.
#include "ui/records/files/file_rows_source.h"

#include "sql_console.h"
#include "ui/records/files/file_words.h"
#include "ui/records/files/stored_reason.h"

#include <QCoreApplication>
#include <QStringDecoder>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace sqlRoom = sql::console::reconciliation;

namespace {

const sql::Statement& statementOf(FileRows what)
{
    switch (what) {
    case FileRows::Lines: return sqlRoom::fileLines;
    case FileRows::Open: return sqlRoom::fileOpen;
    case FileRows::Rejects: return sqlRoom::fileRejects;
    }
    return sqlRoom::fileLines;
}

QVariant textOrNone(const Row& row, int column)
{
    return row.isNull(column) ? QVariant() : QVariant(row.text(column));
}

QVariant amountIn(const Row& row, int minor, int currency, int exponent)
{
    if (row.isNull(minor) || row.isNull(currency))
        return {};
    return QVariant::fromValue(Amount{row.int64(minor), static_cast<int>(row.int64(exponent)), row.text(currency)});
}

} // namespace

QVector<Column> columnsOf(FileRows what)
{
    const auto word = [](const char* text) { return QCoreApplication::translate("FileRowColumns", text); };
    const Column line{u"line"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Line")), ColumnKind::Number, 76, true, true,
                      false};
    const Column amount{u"amount"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Amount")), ColumnKind::Money, 92};
    const Column invoice{u"invoice"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Invoice")), ColumnKind::Text, 96};
    switch (what) {
    case FileRows::Lines: {
        QVector<Column> columns{
            line,
            amount,
            {u"currency"_s, {}, ColumnKind::Currency, 44},
            {u"kind"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Type")), ColumnKind::Text, 72},
            invoice,
            {u"rule"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Matched by")), ColumnKind::Text, 84},
            {u"reference"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Reference")), ColumnKind::Key, 110},
        };
        columns[3].secondary = true;
        columns[5].secondary = true;
        columns[6].dropOrder = 2;
        columns[5].dropOrder = 1;
        return columns;
    }
    case FileRows::Open:
        return {line,
                {u"difference"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Difference")), ColumnKind::Money, 96},
                {u"currency"_s, {}, ColumnKind::Currency, 44},
                {u"outcome"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Case type")), ColumnKind::Text, 170},
                invoice};
    case FileRows::Rejects:
        return {line,
                {u"why"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Reason")), ColumnKind::Text, 220},
                {u"raw"_s, word(QT_TRANSLATE_NOOP("FileRowColumns", "Original text")), ColumnKind::Text, 180}};
    }
    return {};
}

std::optional<QVector<Query>> FileRowsSource::queriesFor(const PageRequest& request) const
{
    ListQuery list(statementOf(m_what));
    list.value(u":file_id"_s, request.query.filter.toLongLong());
    return QVector<Query>{paged(list, request, {u":cursor"_s})};
}

RecordRow FileRowsSource::rowOf(const Row& row) const
{
    RecordRow record;
    record.cursor = QString::number(row.int64(0));
    record.id = record.cursor;
    const QVariant line = row.isNull(1) ? QVariant() : QVariant(qint64(row.int64(1)));
    switch (m_what) {
    case FileRows::Lines:
        record.id += u'/' + row.text(6);
        record.cells = {line,
                        amountIn(row, 3, 4, 5),
                        textOrNone(row, 4),
                        lineKindWord(row.text(2)),
                        textOrNone(row, 7),
                        row.isNull(8) ? QVariant() : QVariant(ruleName(row.text(8))),
                        textOrNone(row, 9)};
        break;
    case FileRows::Open:
        record.id += u'/' + row.text(7);
        record.cells = {line, amountIn(row, 4, 5, 6), textOrNone(row, 5),
                        outcomeWord(row.text(3) == u"done"_s ? row.text(2) : QString()), textOrNone(row, 8)};
        break;
    case FileRows::Rejects:
        record.cells = {line, StoredReason::fromColumns(row.text(2), row.text(4)).text(),
                        row.isNull(3) ? QVariant() : QVariant(rawText(QByteArray::fromBase64(row.text(3).toLatin1())))};
        break;
    }
    return record;
}

QString paymentOfRow(const QString& recordId)
{
    return recordId.section(u'/', 1);
}

QString rawText(const QByteArray& bytes)
{
    QStringDecoder utf8(QStringDecoder::Utf8);
    QString text = utf8(bytes);
    if (utf8.hasError())
        if (QStringDecoder turkish("windows-1254"); turkish.isValid())
            text = turkish(bytes);
    return text.trimmed();
}

} // namespace tekil::ui::reconciliation

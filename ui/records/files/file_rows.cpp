// Three lists with one cursor each, by number.
#include "ui/records/files/file_rows.h"

#include "sql_console.h"
#include "ui/records/files/file_words.h"
#include "ui/records/files/stored_reason.h"

#include <QCoreApplication>
#include <QStringDecoder>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace sqlRoom = sql::console::reconciliation;

namespace {

struct RowText {
    Q_DECLARE_TR_FUNCTIONS(FileRows)
};

ListDeclaration rowsOfFile(const sql::Statement& statement, const char* id, const QVector<Column>& columns,
                           Cells (*cells)(const Row&))
{
    const Column line = Column{u"line"_s, RowText::tr("Line"), ColumnKind::Number, 76}.from("physical_line");
    return {.statement = ListQuery(statement),
            .columns = QVector{line.pinned().withSort()} + columns,
            .id = id,
            .cursor = {{u":cursor_id"_s, id}},
            .cells = cells,
            .bind = [](ListQuery& list, const PageRequest& request) {
                list.value(u":file_id"_s, request.query.filter.toLongLong());
            }};
}

Cells lineCells(const Row& row)
{
    return {{"#id", row.asText("line_id") + u'/' + row.text("record")},
            {"kind", lineKindWord(row.text("kind"))},
            {"rule", row.isNull("rule") ? QString() : ruleName(row.text("rule"))}};
}

Cells openCells(const Row& row)
{
    return {{"#id", row.asText("consequence_id") + u'/' + row.text("record")},
            {"outcome", outcomeWord(row.text("state") == u"done" ? row.text("outcome") : QString())}};
}

Cells rejectCells(const Row& row)
{
    return {{"why", StoredReason::fromColumns(row.text("why"), row.text("reason")).text()},
            {"raw", rawText(QByteArray::fromBase64(row.text("raw").toLatin1()))}};
}

} // namespace

ListDeclaration fileRowList(FileRows what)
{
    using enum ColumnKind;
    const Column invoice{u"invoice"_s, RowText::tr("Invoice")};
    if (what == FileRows::Lines)
        return rowsOfFile(
            sqlRoom::fileLines, "line_id",
            {Column{u"amount"_s, RowText::tr("Amount"), Money, 92}.from("amount_minor"), currencyColumn(),
             Column{u"kind"_s, RowText::tr("Type"), Text, 72}.quiet(), invoice,
             Column{u"rule"_s, RowText::tr("Matched by"), Text, 84}.quiet(1),
             Column{u"reference"_s, RowText::tr("Reference"), Key, 110}.from("provider_reference").dropped(2)},
            lineCells);
    if (what == FileRows::Open)
        return rowsOfFile(sqlRoom::fileOpen, "consequence_id",
                          {Column{u"difference"_s, RowText::tr("Difference"), Money}.from("difference_minor"),
                           currencyColumn(), Column{u"outcome"_s, RowText::tr("Case type"), Text, 170}, invoice},
                          openCells);
    return rowsOfFile(
        sqlRoom::fileRejects, "record_no",
        {{u"why"_s, RowText::tr("Reason"), Text, 220}, {u"raw"_s, RowText::tr("Original text"), Text, 180}},
        rejectCells);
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

// The list of cases as the statement of sql/console/reconciliation gives it.
#include "ui/pages/inbox/problems/case_source.h"

#include "sql_console.h"
#include "ui/pages/inbox/problems/case_filter.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/payments/desk_standing.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

QVector<Column> caseColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("CaseColumns", text); };
    QVector<Column> columns{
        {u"opened"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "Age")), ColumnKind::Age, 104, true, true, false},
        {u"atRisk"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "At risk")), ColumnKind::Money, 96, true, false, false},
        {u"currency"_s, {}, ColumnKind::Currency, 44, true, false, false},
        {u"kind"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "Case type")), ColumnKind::Text, 184, false, false, false},
        {u"due"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "Due")), ColumnKind::State, 112},
        {u"invoice"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "Invoice")), ColumnKind::Text, 96},
        {u"merchant"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "Merchant")), ColumnKind::Text, 84},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "Provider")), ColumnKind::Text, 76},
        {u"with"_s, word(QT_TRANSLATE_NOOP("CaseColumns", "Assignee")), ColumnKind::Person, 100},
    };
    for (const int second : {6, 7})
        columns[second].secondary = true;
    columns[6].dropOrder = 3;
    columns[7].dropOrder = 2;
    columns[5].dropOrder = 1;
    return columns;
}

void adjustCaseExport(TableExport& table)
{
    table.useField(u"with"_s, ColumnKind::Person, 13);
    table.useField(u"payment"_s, ColumnKind::Id, 12, QCoreApplication::translate("CaseColumns", "Payment"));
}

std::optional<ListQuery> caseList(const QString& filter, std::int64_t nowUs)
{
    ListQuery list(sql::console::reconciliation::cases);
    list.where(filter.section(u' ', 0, 0), {});
    return applyFilter(list, caseTerms(), filter.section(u' ', 1), nowUs) ? std::optional(list) : std::nullopt;
}

std::optional<QVector<Query>> CaseSource::queriesFor(const PageRequest& request) const
{
    const std::optional<ListQuery> list = caseList(request.query.filter, session()->serverNowUs());
    return list ? std::optional(QVector<Query>{paged(*list, request, {u":cursor"_s})}) : std::nullopt;
}

RecordRow CaseSource::rowOf(const Row& row) const
{
    RecordRow record;
    record.id = QString::number(row.int64(0));
    record.cursor = record.id;
    const auto textOrNone = [&](int column) { return row.isNull(column) ? QVariant() : QVariant(row.text(column)); };
    record.cells = {
        qint64(row.int64(1)),
        row.isNull(4) ? QVariant()
                      : QVariant::fromValue(Amount{row.int64(4), static_cast<int>(row.int64(6)), row.text(5)}),
        textOrNone(5),
        caseWords(row.text(2)).name,
        QVariant::fromValue(row.boolean(17) ? refundDueWord() : dueWord(row.text(10), row.boolean(11), row.isNull(16))),
        textOrNone(7),
        textOrNone(8),
        textOrNone(9),
        row.isNull(13) ? QVariant() : QVariant(payments::takerWords(row.text(13), row.boolean(14))),
    };
    record.pending = row.boolean(15);
    return record;
}

} // namespace tekil::ui::reconciliation

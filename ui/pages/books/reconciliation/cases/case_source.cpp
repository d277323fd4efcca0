// The list of cases as the statement of sql/console/reconciliation gives it.
#include "ui/pages/books/reconciliation/cases/case_source.h"

#include "sql_console.h"
#include "ui/pages/books/reconciliation/cases/case_filter.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/payments/desk_standing.h"

#include <QCoreApplication>

#include <array>
#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

const std::array<std::pair<CaseScope, QString>, 6> kScopes{{{CaseScope::Open, u"open"_s},
                                                            {CaseScope::Overdue, u"overdue"_s},
                                                            {CaseScope::Mine, u"mine"_s},
                                                            {CaseScope::Resolved, u"resolved"_s},
                                                            {CaseScope::Critical, u"critical"_s},
                                                            {CaseScope::Warning, u"warning"_s}}};

} // namespace

QString filterOf(CaseScope scope)
{
    for (const auto& [one, name] : kScopes)
        if (one == scope)
            return name;
    return {};
}

std::optional<CaseScope> caseScopeOf(const QString& filter)
{
    for (const auto& [scope, name] : kScopes)
        if (name == filter.section(u' ', 0, 0))
            return scope;
    return std::nullopt;
}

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

std::optional<QVector<Query>> CaseSource::queriesFor(const PageRequest& request) const
{
    const std::optional<CaseScope> scope = caseScopeOf(request.query.filter);
    TEKIL_CHECK(scope.has_value());
    ListQuery list(sql::console::reconciliation::cases);
    if (scope == CaseScope::Critical || scope == CaseScope::Warning)
        list.where(u"open"_s, {}).where(u"alarm"_s, {{u":alarm"_s, filterOf(*scope)}});
    else
        list.where(filterOf(*scope), {});
    if (!applyFilter(list, caseTerms(), request.query.filter.section(u' ', 1), session()->serverNowUs()))
        return std::nullopt;
    return QVector<Query>{paged(list, request, {u":cursor"_s})};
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

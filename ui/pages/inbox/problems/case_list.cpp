#include "ui/pages/inbox/problems/case_list.h"

#include "sql_console.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/cases/case_words.h"
#include "ui/records/payments/desk_standing.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct CaseText {
    Q_DECLARE_TR_FUNCTIONS(CaseList)
};

FilterSyntax caseSyntax()
{
    using Type = FilterField::Type;
    FilterField types{u"type"_s, Type::Choice, CaseText::tr("Type")};
    for (const QString& kind : cases::knownCases())
        types.choices.append({kind, cases::caseWords(kind).name});
    std::ranges::sort(types.choices, {}, &FilterChoice::label);
    const FilterField severity{u"severity"_s,
                               Type::Choice,
                               CaseText::tr("Severity"),
                               {{u"critical"_s, CaseText::tr("Critical")}, {u"warning"_s, CaseText::tr("Warning")}}};
    return recordSyntax(QVector{types, severity}
                            + commonFields(u"created merchant provider currency amount invoice assignee id"),
                        {{CaseText::tr("Critical cases"), u"severity:critical"_s},
                         {CaseText::tr("Duplicate charges"), u"type:duplicate_charge"_s},
                         {CaseText::tr("Missing payouts"), u"type:payout_not_arrived"_s}});
}

Cells caseCells(const Row& row)
{
    return {{"kind", caseWords(row.text("kind")).name},
            {"due", row.boolean("is_refund_due")
                        ? refundDueWord()
                        : dueWord(row.text("due_on"), row.boolean("is_overdue"), row.isNull("resolved_us"))}};
}

} // namespace

ListDeclaration caseList()
{
    using enum ColumnKind;
    return {.statement = ListQuery(sql::console::reconciliation::cases),
            .columns = {Column{u"opened"_s, CaseText::tr("Age"), Age}.from("opened_us"),
                        Column{u"atRisk"_s, CaseText::tr("At risk"), Money}.from("at_risk_minor"), currencyColumn(),
                        Column{u"kind"_s, CaseText::tr("Case type")}, Column{u"due"_s, CaseText::tr("Due"), State},
                        Column{u"invoice"_s, CaseText::tr("Invoice")}.from("reference"),
                        Column{u"merchant"_s, CaseText::tr("Merchant")},
                        Column{u"provider"_s, CaseText::tr("Provider")},
                        Column{u"with"_s, CaseText::tr("Assignee"), Person}.from("taken_by")},
            .id = "case_id",
            .cursor = {{u":cursor_id"_s, "case_id"}},
            .cells = caseCells,
            .scopes = {{u"open"_s, {}}, {u"resolved"_s, {}}},
            .filter = caseSyntax()};
}

void adjustCaseExport(TableExport& table)
{
    table.useField(u"payment"_s, ColumnKind::Id, "operation_id", CaseText::tr("Payment"));
}

} // namespace tekil::ui::reconciliation

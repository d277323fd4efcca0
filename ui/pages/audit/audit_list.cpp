#include "ui/pages/audit/audit_list.h"

#include "sql_console.h"
#include "ui/pages/audit/audit_sentence.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ListText {
    Q_DECLARE_TR_FUNCTIONS(AuditList)
};

FilterSyntax auditSyntax()
{
    using Type = FilterField::Type;
    const QVector<FilterChoice> actions{{u"action.*"_s, ListText::tr("Requests and approvals")},
                                        {u"*.override"_s, ListText::tr("Manual outcomes")},
                                        {u"setup.change"_s, ListText::tr("Setup changes")},
                                        {u"data.export"_s, ListText::tr("Exports")},
                                        {u"session.open"_s, ListText::tr("Sign-ins")},
                                        {u"alarm.*"_s, ListText::tr("Alarms")},
                                        {u"day.*"_s, ListText::tr("Day close")}};
    QVector<PresetView> presets{{ListText::tr("Today"), u"from:today"_s}};
    for (const FilterChoice& action : actions)
        presets.append({ListText::tr("%1, last 30 days").arg(action.label), u"action:%1 from:-29d"_s.arg(action.code)});
    const auto search = [](const QString& text) {
        const QString prefix = likeEscaped(text) + u'%';
        return FilterTerm{
            u"text"_s, {{u":text"_s, QString(u'%' + prefix)}, {u":invoice"_s, text}, {u":invoice_prefix"_s, prefix}}};
    };
    return {.fields = {{u"person"_s, Type::Pattern, ListText::tr("Operator")},
                       {u"action"_s, Type::Pattern, ListText::tr("Action"), actions},
                       {u"object"_s, Type::Pattern, ListText::tr("Object")},
                       {u"from"_s, Type::From, ListText::tr("From")},
                       {u"to"_s, Type::Until, ListText::tr("To"), {}, u"until"_s}},
            .presets = presets,
            .hint = u"person:finance1 object:request* action:action.* from:2026-03-01 to:today"_s,
            .words = FilterSyntax::Words::Many,
            .search = search};
}

Cells auditCells(const Row& row)
{
    const bool isRefused = QJsonDocument::fromJson(row.text("facts").toUtf8()).object().value(u"outcome")
                           == u"refused"_s;
    return {{"summary", auditSentence(row)},
            {"outcome", isRefused ? StateWord{Shape::Failed, ListText::tr("Refused"), u"refused"_s}
                                  : StateWord{Shape::Completed, ListText::tr("Recorded"), u"recorded"_s}}};
}

} // namespace

ListDeclaration auditList()
{
    using enum ColumnKind;
    return {.statement = ListQuery(sql::console::audit::list),
            .columns = {Column{u"time"_s, ListText::tr("Time"), Time, 164}.from("at_us").withSort().required(),
                        Column{u"number"_s, ListText::tr("Entry"), Number, 72}.quiet(1),
                        Column{u"person"_s, ListText::tr("Person"), Person, 120}.from("actor").dropped(2),
                        Column{u"summary"_s, ListText::tr("What happened"), Text, 340}.required().uncut(),
                        Column{u"action"_s, ListText::tr("Action"), Text, 150}.from("act"),
                        Column{u"outcome"_s, ListText::tr("Outcome"), State, 120},
                        Column{u"object"_s, ListText::tr("Object"), Text, 180}},
            .id = "entry_id",
            .cursor = {{u":cursor_us"_s, "at_us"}, {u":cursor_id"_s, "entry_id"}},
            .cells = auditCells,
            .filter = auditSyntax()};
}

void adjustAuditExport(TableExport& table)
{
    table.useField(u"details"_s, ColumnKind::Text, "facts", ListText::tr("Details"));
}

} // namespace tekil::ui::audit

#include "ui/pages/audit/audit_source.h"

#include "sql_console.h"
#include "ui/pages/audit/audit_filter.h"
#include "ui/pages/audit/audit_sentence.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

QVariant outcomeOf(const Row& row)
{
    const QString outcome = QJsonDocument::fromJson(row.text(Facts).toUtf8()).object().value(u"outcome"_s).toString();
    if (outcome == u"refused"_s)
        return QVariant::fromValue(StateWord{Shape::Failed, AuditSource::tr("Refused"), outcome});
    return QVariant::fromValue(StateWord{Shape::Completed, AuditSource::tr("Recorded"), u"recorded"_s});
}

} // namespace

QVector<Column> auditColumns()
{
    return {
        {.id = u"time"_s,
         .title = AuditSource::tr("Time"),
         .kind = ColumnKind::Time,
         .width = 164,
         .sortable = true,
         .hideable = false},
        {.id = u"number"_s,
         .title = AuditSource::tr("Entry"),
         .kind = ColumnKind::Number,
         .width = 72,
         .dropOrder = 1,
         .secondary = true},
        {.id = u"person"_s,
         .title = AuditSource::tr("Person"),
         .kind = ColumnKind::Person,
         .width = 120,
         .dropOrder = 2},
        {.id = u"summary"_s, .title = AuditSource::tr("What happened"), .width = 340, .hideable = false, .whole = true},
        {.id = u"action"_s, .title = AuditSource::tr("Action"), .width = 150},
        {.id = u"outcome"_s, .title = AuditSource::tr("Outcome"), .kind = ColumnKind::State, .width = 120},
        {.id = u"object"_s, .title = AuditSource::tr("Object"), .width = 180}};
}

void adjustAuditExport(TableExport& table)
{
    table.useField(u"action"_s, ColumnKind::Text, Action, AuditSource::tr("Action"));
    table.useField(u"object"_s, ColumnKind::Text, Subject, AuditSource::tr("Object"));
    table.useField(u"details"_s, ColumnKind::Text, Facts, AuditSource::tr("Details"));
}

std::optional<QVector<Query>> AuditSource::queriesFor(const PageRequest& request) const
{
    const AuditFilter filter = AuditFilter::parse(request.query.filter, session()->serverNowUs());
    if (!filter.error.isEmpty())
        return std::nullopt;
    ListQuery list(sql::console::audit::list);
    filter.applyTo(list);
    return QVector<Query>{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
}

RecordRow AuditSource::rowOf(const Row& row) const
{
    const QString id = QString::number(row.int64(EntryId));
    return {id,
            QString::number(row.int64(AtUs)) + u' ' + id,
            {qint64{row.int64(AtUs)}, row.isNull(Number) ? QVariant() : QVariant(qint64{row.int64(Number)}),
             row.text(Actor), auditSentence(row), row.text(Action), outcomeOf(row), row.text(Subject)}};
}

} // namespace tekil::ui::audit

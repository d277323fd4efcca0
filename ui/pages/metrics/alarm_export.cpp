#include "ui/pages/metrics/alarm_export.h"

#include "ui/pages/metrics/alarms_panel.h"

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;

// The numbers are fields of sql/console/alarms/history.sql.
TableExport alarmExport()
{
    TableExport table{
        .subject = u"list alarms"_s, .title = AlarmsPanel::tr("Alarm history"), .query = AlarmsPanel::query()};
    table.useField(u"id"_s, ColumnKind::Number, 12, AlarmsPanel::tr("ID"));
    table.useField(u"kind"_s, ColumnKind::Text, 0, AlarmsPanel::tr("Type"));
    table.useField(u"subject"_s, ColumnKind::Text, 1, AlarmsPanel::tr("Object"));
    table.useField(u"priority"_s, ColumnKind::Number, 2, AlarmsPanel::tr("Priority"));
    table.useField(u"raised"_s, ColumnKind::Time, 13, AlarmsPanel::tr("Raised"));
    table.useField(u"cleared"_s, ColumnKind::Time, 14, AlarmsPanel::tr("Cleared"));
    table.useField(u"response"_s, ColumnKind::Text, 7, AlarmsPanel::tr("Operator response"));
    table.useField(u"operator"_s, ColumnKind::Person, 8, AlarmsPanel::tr("Operator"));
    table.useField(u"reason"_s, ColumnKind::Text, 11, AlarmsPanel::tr("Reason"));
    return table;
}

} // namespace tekil::ui::metrics

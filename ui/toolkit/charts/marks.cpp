#include "ui/toolkit/charts/marks.h"

#include "sql_console.h"
#include "ui/toolkit/charts/metric_history.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/texts/alarms.h"

#include <QCoreApplication>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

// The columns of sql/console/metrics/marks.sql.
enum Field : int { Name, At, EndedAt, Times, Subject, AlarmKind, Priority, Peak, Threshold, Cause, BeganUs };

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ChartMarks)
};

Mark::Kind kindOf(const QString& name)
{
    if (name == u"outage")
        return Mark::Kind::Outage;
    if (name == u"alarm")
        return Mark::Kind::Alarm;
    return name == u"import" ? Mark::Kind::Import : Mark::Kind::Restart;
}

QString alarmText(const Mark& mark, const Row& row)
{
    Alarm alarm;
    alarm.kind = row.text(AlarmKind);
    alarm.subject = mark.subject;
    alarm.priority = mark.priority;
    alarm.thousandths = row.int64(Peak);
    alarm.sinceUs = row.int64(BeganUs);
    alarm.threshold = row.int64Or(Threshold, 0);
    alarm.cause = mark.cause;
    return liveAlarmTitle(alarm, mark.endedAt.value_or(mark.at) * 1'000'000);
}

QString textOf(const Mark& mark, const Row& row)
{
    switch (mark.kind) {
    case Mark::Kind::Outage: return Text::tr("%1 outage").arg(mark.subject);
    case Mark::Kind::Alarm: return alarmText(mark, row);
    case Mark::Kind::Import: return Text::tr("%1 file imported").arg(mark.subject);
    case Mark::Kind::Restart: return Text::tr("Engine started on %1").arg(mark.subject);
    }
    return {};
}

} // namespace

Query marksQuery(TimeRange range)
{
    return statement(sql::console::metrics::marks,
                     {{u":since"_s, qint64(range.from)}, {u":until"_s, qint64(range.until)}});
}

QVector<Mark> marksOf(const Rows& rows)
{
    QVector<Mark> marks;
    for (const Row& row : rows) {
        Mark mark{.kind = kindOf(row.text(Name)),
                  .at = row.int64(At),
                  .endedAt = row.optionalInt64(EndedAt),
                  .subject = row.text(Subject),
                  .cause = row.text(Cause),
                  .priority = static_cast<int>(row.int64Or(Priority, 0))};
        mark.text = textOf(mark, row);
        if (row.int64(Times) > 1)
            mark.text = Text::tr("%1 (+%2 more)").arg(mark.text).arg(row.int64(Times) - 1);
        marks << mark;
    }
    return marks;
}

} // namespace tekil::ui::charts

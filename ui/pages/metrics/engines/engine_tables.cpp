#include "ui/pages/metrics/engines/engine_tables.h"

#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QCoreApplication>

namespace tekil::ui::engine {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(EngineTables)
};

QVariant stateCell(Shape shape, const QString& word, const QString& code)
{
    return QVariant::fromValue(StateWord{shape, word, code});
}

QVariant numberCell(const Row& row, int column)
{
    return row.isNull(column) ? QVariant() : QVariant(qint64(row.int64(column)));
}

QVariant textCell(const Row& row, int column)
{
    return row.text(column).isEmpty() ? QVariant() : QVariant(row.text(column));
}

QVariant instanceState(const QString& state)
{
    if (state == u"running"_s)
        return stateCell(Shape::Completed, Text::tr("Running"), state);
    if (state == u"draining"_s)
        return stateCell(Shape::Waiting, Text::tr("Draining"), state);
    if (state == u"silent"_s)
        return stateCell(Shape::Warning, Text::tr("No heartbeat"), state);
    return stateCell(Shape::Released, Text::tr("Stopped"), state);
}

QVariant readinessCell(Readiness readiness)
{
    switch (readiness) {
    case Readiness::Checking: return stateCell(Shape::NotCurrent, Text::tr("Checking"), u"checking"_s);
    case Readiness::Ready: return stateCell(Shape::Completed, Text::tr("Ready"), u"ready"_s);
    case Readiness::NoDatabase: return stateCell(Shape::Failed, Text::tr("No database"), u"no_database"_s);
    case Readiness::Draining: return stateCell(Shape::Waiting, Text::tr("Draining"), u"draining"_s);
    case Readiness::CommitsLost: return stateCell(Shape::Failed, Text::tr("Commits lost"), u"commits_lost"_s);
    case Readiness::NotReady: return stateCell(Shape::Failed, Text::tr("Not ready"), u"not_ready"_s);
    case Readiness::Unreachable: return stateCell(Shape::Warning, Text::tr("Unreachable"), u"unreachable"_s);
    case Readiness::OtherProcess: return stateCell(Shape::Warning, Text::tr("Another process"), u"other_process"_s);
    case Readiness::NotExposed: return stateCell(Shape::NotCurrent, Text::tr("Port not exposed"), u"not_exposed"_s);
    }
    return {};
}

QString sizeText(std::int64_t bytes)
{
    return valueText(bytes * 1'000, Unit::Bytes);
}

QString growthText(std::int64_t bytes)
{
    return bytes == 0 ? u"0"_s : (bytes > 0 ? u'+' : u'−') + sizeText(std::abs(bytes));
}

} // namespace

QVector<Column> instanceColumns()
{
    return {
        {u"state"_s, Text::tr("Status"), ColumnKind::State, 128},
        {u"readiness"_s, Text::tr("Readiness"), ColumnKind::State, 148},
        {u"engine"_s, Text::tr("Engine"), ColumnKind::Key, 200},
        {u"heartbeat"_s, Text::tr("Heartbeat"), ColumnKind::Age, 92},
        {.id = u"started"_s, .title = Text::tr("Started"), .width = 80, .dropOrder = 1, .whole = true},
        {.id = u"version"_s, .title = Text::tr("Version"), .width = 68, .dropOrder = 2},
        {.id = u"address"_s, .title = Text::tr("Admin address"), .kind = ColumnKind::Key, .width = 136, .dropOrder = 3},
        {u"roles"_s, Text::tr("Roles"), ColumnKind::Text, 336}};
}

SnapshotRecord instanceRecord(const Row& row, const ReadinessProbe& probe, std::int64_t nowUs)
{
    const QString instance = row.text(0), state = row.text(1);
    return {instance,
            {instanceState(state), state == u"stopped"_s ? QVariant() : readinessCell(probe.readiness(instance)),
             u"%1 %2/%3"_s.arg(row.text(2), row.text(3), QString::number(row.int64(4))), numberCell(row, 6),
             momentText(row.int64(7), nowUs), row.text(8), QUrl(row.text(9)).authority(), textCell(row, 5)}};
}

void probeInstance(const Row& row, ReadinessProbe& probe)
{
    if (row.text(1) != u"stopped"_s)
        probe.check(row.text(0), readinessUrl(row.text(9), row.text(3)));
}

QVector<Column> breakerColumns()
{
    return {{u"breaker"_s, Text::tr("Breaker"), ColumnKind::State, 112},
            {u"provider"_s, Text::tr("Provider"), ColumnKind::Text, 100},
            {u"engine"_s, Text::tr("Engine"), ColumnKind::Key, 124},
            {u"since"_s, Text::tr("Duration"), ColumnKind::Age, 92},
            {u"inFlight"_s, Text::tr("In flight"), ColumnKind::Number, 72},
            {u"latency"_s, Text::tr("Latency"), ColumnKind::Text, 84}};
}

SnapshotRecord breakerRecord(const Row& row)
{
    const QString breaker = row.text(1);
    const QVariant state = breaker == u"closed"_s ? stateCell(Shape::Completed, Text::tr("Closed"), breaker)
                           : breaker == u"open"_s ? stateCell(Shape::Failed, Text::tr("Open"), breaker)
                                                  : stateCell(Shape::Warning, Text::tr("Half-open"), breaker);
    return {row.text(0),
            {state, row.text(2), row.text(3) + u'/' + QString::number(row.int64(4)), numberCell(row, 5),
             numberCell(row, 6), valueText(row.int64(7) * 1'000, Unit::Milliseconds)}};
}

QVector<Column> transactionColumns()
{
    return {{u"pid"_s, u"PID"_s, ColumnKind::Key, 80},
            {u"login"_s, Text::tr("Login"), ColumnKind::Text, 104},
            {u"application"_s, Text::tr("Application"), ColumnKind::Text, 120},
            {u"age"_s, Text::tr("Duration"), ColumnKind::Age, 92},
            {u"waiting"_s, Text::tr("Lock wait"), ColumnKind::Age, 96},
            {u"blockers"_s, Text::tr("Blocked by"), ColumnKind::Key, 96}};
}

SnapshotRecord transactionRecord(const Row& row)
{
    const QString pid = QString::number(row.int64(0));
    return {pid, {pid, row.text(1), textCell(row, 2), numberCell(row, 3), numberCell(row, 4), textCell(row, 5)}};
}

QString transactionSummary(const Rows& rows, std::int64_t nowUs)
{
    return rows.isEmpty()
               ? QString()
               : Text::tr("longest %1").arg(formatter().age(std::max<std::int64_t>(0, nowUs - rows.front().int64(3))));
}

QVector<Column> sizeColumns()
{
    return {{u"table"_s, Text::tr("Table"), ColumnKind::Key, 208},
            {u"data"_s, Text::tr("Data"), ColumnKind::Text, 88},
            {u"dataGrowth"_s, Text::tr("Growth"), ColumnKind::Text, 96},
            {u"indexes"_s, Text::tr("Indexes"), ColumnKind::Text, 88},
            {u"indexGrowth"_s, Text::tr("Growth"), ColumnKind::Text, 104}};
}

SnapshotRecord sizeRecord(const Row& row)
{
    const auto growth = [&row](int column) { return row.isNull(column) ? QVariant() : growthText(row.int64(column)); };
    return {row.text(0), {row.text(0), sizeText(row.int64(1)), growth(2), sizeText(row.int64(3)), growth(4)}};
}

QString sizeSummary(const Rows& rows, std::int64_t nowUs)
{
    std::int64_t bytes = 0, growth = 0, sinceUs = 0;
    for (const Row& row : rows) {
        bytes += row.int64(1) + row.int64(3);
        growth += row.int64Or(2, 0) + row.int64Or(4, 0);
        sinceUs = row.int64Or(5, sinceUs);
    }
    return sinceUs == 0 ? QString()
                        : Text::tr("%1 in total, %2 since %3")
                              .arg(sizeText(bytes), growthText(growth), momentText(sinceUs, nowUs));
}

} // namespace tekil::ui::engine

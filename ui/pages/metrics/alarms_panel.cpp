#include "ui/pages/metrics/alarms_panel.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Field : int { AlarmId = 12, RaisedUs, ClearedUs };
constexpr std::int64_t kContextSeconds = 90; // shown before and after an alarm

QVector<Column> columns()
{
    return {{u"state"_s, AlarmsPanel::tr("Status"), ColumnKind::State, 120},
            {u"priority"_s, AlarmsPanel::tr("Priority"), ColumnKind::Number, 72},
            {u"alarm"_s, AlarmsPanel::tr("Alarm and peak value"), ColumnKind::Text, 340},
            {u"raised"_s, AlarmsPanel::tr("Raised"), ColumnKind::Text, 160},
            {u"duration"_s, AlarmsPanel::tr("Duration"), ColumnKind::Text, 112},
            {u"response"_s, AlarmsPanel::tr("Operator response"), ColumnKind::Text, 300}};
}

} // namespace

AlarmsPanel::AlarmsPanel(QWidget* parent)
    : QWidget(parent), m_table(new RecordTable(tr("Alarm history"))), m_model(new SnapshotModel(columns, this)),
      m_footer(this, m_table)
{
    m_table->setModel(m_model);
    connect(m_table, &RecordTable::currentChanged, this, &AlarmsPanel::updateFooter);
    connect(m_table, &RecordTable::activated, this, &AlarmsPanel::showCharts);
    connect(m_footer.action, &Button::clicked, this, &AlarmsPanel::showCharts);
}

Query AlarmsPanel::query()
{
    return statement(sql::console::alarms::history, {{u":limit"_s, kMostRows}});
}

void AlarmsPanel::setRows(const std::optional<Rows>& rows, std::int64_t nowUs)
{
    m_table->setEmptyText({EmptyText::Kind::NothingYet,
                           tr("No alarm has been raised."),
                           tr("Engines with the metrics role record alarms here."),
                           {}});
    m_rows = rows.value_or(Rows());
    m_alarms = alarmsOf(m_rows);
    QVector<SnapshotRecord> records;
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const Row& row = m_rows.at(i);
        const Alarm& alarm = m_alarms.at(i);
        const std::int64_t endUs = row.int64Or(ClearedUs, nowUs);
        const StateWord state = row.isNull(ClearedUs) ? StateWord{shapeOf(alarm), tr("Active"), u"active"_s}
                                                      : StateWord{Shape::Completed, tr("Cleared"), u"cleared"_s};
        const QString response = standingWords(alarm, nowUs);
        records.append({QString::number(row.int64(AlarmId)),
                        {QVariant::fromValue(state), qint64(alarm.priority), alarmTitle(alarm, endUs),
                         momentText(row.int64(RaisedUs), nowUs),
                         formatter().age(std::max<std::int64_t>(0, endUs - row.int64(RaisedUs))),
                         response.isEmpty() ? QVariant() : response}});
    }
    m_model->setNow(nowUs);
    if (rows)
        m_model->setRecords(records);
    updateFooter();
}

void AlarmsPanel::updateFooter()
{
    const int row = m_model->rowOf(m_table->currentId());
    m_footer.text->setText(row < 0 ? tr("Select an alarm to see its next step.")
                                   : tr("Next step: %1").arg(alarmNextStep(m_alarms.value(row))));
    m_footer.action->setText(tr("Show charts"));
    m_footer.action->setEnabled(row >= 0);
}

void AlarmsPanel::showCharts()
{
    const int row = m_model->rowOf(m_table->currentId());
    if (row < 0)
        return;
    const std::int64_t raised = m_rows.at(row).int64(RaisedUs) / 1'000'000;
    const std::int64_t ended = m_rows.at(row).int64Or(ClearedUs, m_model->now()) / 1'000'000;
    Q_EMIT chartsWanted(m_alarms.value(row),
                        {raised - kContextSeconds, std::min(ended + kContextSeconds, m_model->now() / 1'000'000)});
}

} // namespace tekil::ui::metrics

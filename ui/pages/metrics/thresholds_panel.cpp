#include "ui/pages/metrics/thresholds_panel.h"

#include "sql_console.h"
#include "ui/pages/metrics/threshold_dialog.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/metric_text.h"

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Field : int {
    Metric,
    LimitId,
    Threshold,
    AtMost,
    Priority,
    RaiseAfter,
    ClearAfter,
    ClearPercent,
    RequestId,
    Requested
};

QVector<Column> columns()
{
    return {{u"alarm"_s, ThresholdsPanel::tr("Alarm"), ColumnKind::Text, 200},
            {u"priority"_s, ThresholdsPanel::tr("Priority"), ColumnKind::Number, 68},
            {u"threshold"_s, ThresholdsPanel::tr("Threshold"), ColumnKind::Text, 100},
            {u"requested"_s, ThresholdsPanel::tr("Pending approval"), ColumnKind::Text, 130},
            {u"delay"_s, ThresholdsPanel::tr("Delay"), ColumnKind::Text, 76},
            {u"clears"_s, ThresholdsPanel::tr("Clears at"), ColumnKind::Text, 190},
            {u"step"_s, ThresholdsPanel::tr("Next step"), ColumnKind::Text, 400}};
}

SnapshotRecord recordOf(const Row& row)
{
    const QString metric = row.text(Metric);
    const auto seconds = [&row](Field field) { return valueText(row.int64Or(field, 0) * 1'000, Unit::Seconds); };
    QVariant requested, clears;
    if (!row.isNull(RequestId))
        requested = thresholdText(metric, row.optionalInt64(Requested));
    if (!row.isNull(Threshold) && !row.isNull(ClearPercent))
        clears = ThresholdsPanel::tr("≤ %1 for %2")
                     .arg(valueText(row.int64(Threshold) * row.int64(ClearPercent) * 10, unitOf(metric)),
                          seconds(ClearAfter));
    return {metric,
            {metricTitle(metric), qint64(row.int64(Priority)), thresholdText(metric, row.optionalInt64(Threshold)),
             requested, seconds(RaiseAfter), clears, metricNextStep(metric)}};
}

} // namespace

ThresholdsPanel::ThresholdsPanel(Session* session, QWidget* parent)
    : QWidget(parent), m_session(session), m_table(new RecordTable(tr("Alarm thresholds"))),
      m_model(new SnapshotModel(columns, this)), m_footer(this, m_table)
{
    m_table->setModel(m_model);
    connect(m_table, &RecordTable::currentChanged, this, &ThresholdsPanel::updateFooter);
    connect(session, &Session::stateChanged, this, &ThresholdsPanel::updateFooter);
    connect(m_table, &RecordTable::activated, m_footer.action, &Button::click);
    connect(m_footer.action, &Button::clicked, this, &ThresholdsPanel::change);
}

Query ThresholdsPanel::query()
{
    return statement(sql::console::alarms::thresholds);
}

void ThresholdsPanel::setRows(const std::optional<Rows>& rows)
{
    if (rows) {
        m_rows = *rows;
        QVector<SnapshotRecord> records;
        for (const Row& row : *rows)
            records << recordOf(row);
        m_model->setRecords(records);
    }
    updateFooter();
}

const Row* ThresholdsPanel::selected() const
{
    for (const Row& row : m_rows)
        if (row.text(Metric) == m_table->currentId())
            return &row;
    return nullptr;
}

void ThresholdsPanel::updateFooter()
{
    const QString& role = m_session->facts().role;
    const bool pending = selected() && !selected()->isNull(RequestId);
    const bool mayRequest = role == u"admin"_s || role == u"finance"_s;
    m_footer.text->setText(
        tr("An admin or finance operator requests a change, and another finance operator approves it."));
    m_footer.action->setText(pending ? tr("Show request") : tr("Change threshold…"));
    m_footer.action->setEnabled(selected() && m_session->state().reads() && (pending || mayRequest));
}

void ThresholdsPanel::change()
{
    const Row* row = selected();
    if (!row)
        return;
    if (!row->isNull(RequestId))
        return Q_EMIT requestWanted(row->text(RequestId));
    auto* dialog = new ThresholdDialog(row->text(Metric), row->optionalInt64(Threshold), row->int64(AtMost), this);
    connect(
        dialog, &ThresholdDialog::chosen, this,
        [this, limitId = row->text(LimitId)](std::optional<std::int64_t> threshold) { request(limitId, threshold); });
    dialog->open();
}

void ThresholdsPanel::request(const QString& limitId, std::optional<std::int64_t> threshold)
{
    actions::RequestSubject subject;
    subject.operationId = limitId;
    subject.limitValue = threshold;
    subject.words = [metric = metricOfLimit(limitId), threshold] {
        return actions::RequestWords{tr("Request a threshold change"),
                                     metricTitle(metric) + u": "_s + thresholdText(metric, threshold),
                                     tr("Request change"), metricTitle(metric)};
    };
    (new actions::RequestDialog(m_session, u"change_limit"_s, subject, this))->open();
}

} // namespace tekil::ui::metrics

#include "ui/pages/metrics/alarms_page.h"

#include "ui/pages/metrics/alarm_export.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QBoxLayout>

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;

AlarmsPage::AlarmsPage(Session* session)
    : PolledPage(session), m_alarms(new AlarmsPanel), m_thresholds(new ThresholdsPanel(session))
{
    auto* exportButton = new Button(tr("Export history"));
    exportButton->setLineIcon(Icon::Export);
    head()->addWidget(exportButton);
    for (const auto& [title, panel] :
         {std::pair<QString, QWidget*>(tr("Alarm history"), m_alarms), {tr("Thresholds"), m_thresholds}}) {
        auto* heading = new Label(title, Face::Body, QFont::Bold);
        heading->setContentsMargins(px(16), px(4), px(16), px(6));
        body()->addWidget(heading);
        body()->addWidget(panel, 1);
    }
    connect(exportButton, &Button::clicked, this, [this, session] { exportCsv(this, *session, alarmExport()); });
    connect(m_alarms, &AlarmsPanel::chartsWanted, this, [this](const Alarm& alarm, charts::TimeRange range) {
        Q_EMIT listWanted(
            u"metrics"_s,
            u"%1 %2 0 %3 %4"_s.arg(alarm.subject, alarm.cause.section(u':', 0, 0)).arg(range.from).arg(range.until));
    });
    connect(m_thresholds, &ThresholdsPanel::requestWanted, this,
            [this](const QString& requestId) { Q_EMIT recordWanted(u"approvals"_s, requestId); });
}

PolledPage::Read AlarmsPage::nextRead()
{
    return {{AlarmsPanel::query(), ThresholdsPanel::query()}, [this](const QVector<Rows>& rows) {
                m_alarmRows = rows.front();
                m_thresholdRows = rows.back();
            }};
}

void AlarmsPage::present()
{
    m_alarms->setRows(m_alarmRows, readAtUs());
    m_thresholds->setRows(m_thresholdRows);
}

QStringList AlarmsPage::statusParts() const
{
    const bool isCut = m_alarmRows && m_alarmRows->size() == AlarmsPanel::kMostRows;
    return isCut ? QStringList{tr("Latest %1 alarms").arg(AlarmsPanel::kMostRows)} : QStringList();
}

void AlarmsPage::focusContent()
{
    m_alarms->table()->mainView()->setFocus();
}

} // namespace tekil::ui::metrics

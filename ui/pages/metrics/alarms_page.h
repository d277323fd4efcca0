// The Alarms page: the history of alarms above their thresholds.
#pragma once

#include "ui/pages/metrics/alarms_panel.h"
#include "ui/pages/metrics/thresholds_panel.h"
#include "ui/shell/polled_page.h"

namespace tekil::ui::metrics {

class AlarmsPage : public PolledPage {
    Q_OBJECT
public:
    explicit AlarmsPage(Session* session);

    QString id() const override { return QStringLiteral("alarms"); }
    QString word() const override { return tr("Alarms"); }
    QStringList statusParts() const override;
    void focusContent() override;

    AlarmsPanel* alarmsPanel() const { return m_alarms; }
    ThresholdsPanel* thresholdsPanel() const { return m_thresholds; }

private:
    Read nextRead() override;
    void present() override;
    QString subtitle() const override { return tr("all engines"); }

    AlarmsPanel* m_alarms;
    ThresholdsPanel* m_thresholds;
    std::optional<Rows> m_alarmRows, m_thresholdRows;
};

} // namespace tekil::ui::metrics

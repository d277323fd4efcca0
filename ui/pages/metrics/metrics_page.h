// The Metrics page: charts, alarm history and thresholds.
#pragma once

#include "ui/pages/metrics/alarms_panel.h"
#include "ui/pages/metrics/charts_panel.h"
#include "ui/pages/metrics/thresholds_panel.h"
#include "ui/shell/polled_page.h"
#include "ui/toolkit/charts/history_reader.h"
#include "ui/toolkit/charts/range_box.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"

class QStackedWidget;

namespace tekil::ui::metrics {

class MetricsPage : public PolledPage {
    Q_OBJECT
public:
    enum Tab : int { ChartsTab, AlarmsTab, ThresholdsTab };

    explicit MetricsPage(Session* session, QWidget* parent = nullptr);

    QString id() const override { return QStringLiteral("metrics"); }
    QString word() const override { return tr("Metrics"); }
    Icon icon() const override { return Icon::Metrics; }
    QStringList statusParts() const override;
    void focusContent() override;
    void refreshNow() override;
    // "METRIC [all|merchant|provider [RANGE_SECONDS [ZOOM_FROM ZOOM_UNTIL]]] [expanded]", with the zoom in Unix
    // seconds.
    void showFiltered(const QString& filter) override;
    bool clearFilter() override; // zooms out one step, then shows all charts
    PagePlace place() const override { return {QString::number(m_tabs->currentIndex()), m_charts->expanded()}; }
    void goTo(const PagePlace& place) override;

    void showTab(Tab tab) { m_tabs->setCurrentIndex(tab); }
    const charts::MetricHistory& history() const { return m_history; }
    ChartsPanel* chartsPanel() const { return m_charts; }
    AlarmsPanel* alarmsPanel() const { return m_alarms; }
    ThresholdsPanel* thresholdsPanel() const { return m_thresholds; }

protected:
    Read nextRead() override;
    void present() override;
    QString subtitle() const override;

private:
    void connectControls();
    void connectPanels();
    void updateControls();
    void viewChanged();
    QString rangeText() const;
    void save(const QString& suffix, const QByteArray& content);

    CountTabs* m_tabs;
    QStackedWidget* m_panels;
    ChartsPanel* m_charts;
    AlarmsPanel* m_alarms;
    ThresholdsPanel* m_thresholds;
    Button *m_zoomOut, *m_save;
    Button* m_exportAlarms = new Button({});
    QAction *m_savePng, *m_saveCsv;
    charts::RangeBox* m_range;
    QComboBox* m_breakdown;
    MessageBand* m_saveFailure;
    Button* m_dismiss;
    QVector<charts::TimeRange> m_zooms;
    charts::HistoryReader m_reader;
    charts::MetricHistory m_history;
    std::optional<Rows> m_alarmRows, m_thresholdRows;
    QString m_savedFile;
};

} // namespace tekil::ui::metrics

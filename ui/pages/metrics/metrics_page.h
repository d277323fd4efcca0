// The charts of the metrics.
#pragma once

#include "ui/pages/metrics/charts_panel.h"
#include "ui/shell/polled_page.h"
#include "ui/toolkit/charts/history_reader.h"
#include "ui/toolkit/charts/range_box.h"

namespace tekil::ui::metrics {

class MetricsPage : public PolledPage {
    Q_OBJECT
public:
    explicit MetricsPage(Session* session, QWidget* parent = nullptr);

    QString id() const override { return QStringLiteral("metrics"); }
    QString word() const override { return tr("Charts"); }
    Icon icon() const override { return Icon::Metrics; }
    QStringList statusParts() const override;
    void focusContent() override;
    void refreshNow() override;
    // "METRIC [all|merchant|provider [RANGE_SECONDS [ZOOM_FROM ZOOM_UNTIL]]] [expanded]", with the zoom in Unix
    // seconds.
    void showFiltered(const QString& filter) override;
    bool clearFilter() override; // zooms out one step, then shows all charts
    PagePlace place() const override;
    void goTo(const PagePlace& place) override;

    const charts::MetricHistory& history() const { return m_history; }
    ChartsPanel* chartsPanel() const { return m_charts; }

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

    ChartsPanel* m_charts;
    Button *m_zoomOut, *m_save;
    QAction *m_savePng, *m_saveCsv;
    charts::RangeBox* m_range;
    QComboBox* m_breakdown;
    MessageBand* m_saveFailure;
    Button* m_dismiss;
    QVector<charts::TimeRange> m_zooms;
    charts::HistoryReader m_reader;
    charts::MetricHistory m_history;
    QString m_savedFile;
};

} // namespace tekil::ui::metrics

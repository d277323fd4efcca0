// The alarm history: active alarms first, then the latest cleared ones.
#pragma once

#include "ui/pages/metrics/panel_footer.h"
#include "ui/toolkit/charts/metric_history.h"
#include "ui/toolkit/texts/alarms.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

namespace tekil::ui::metrics {

class AlarmsPanel : public QWidget {
    Q_OBJECT
public:
    static constexpr int kMostRows = 500;

    explicit AlarmsPanel(QWidget* parent = nullptr);

    static Query query();
    void setRows(const std::optional<Rows>& rows, std::int64_t nowUs); // no rows: not read yet
    RecordTable* table() const { return m_table; }

Q_SIGNALS:
    void chartsWanted(const tekil::ui::Alarm& alarm, tekil::ui::charts::TimeRange range);

private:
    void updateFooter();
    void showCharts();

    RecordTable* m_table;
    SnapshotModel* m_model;
    PanelFooter m_footer;
    Rows m_rows;
    QVector<Alarm> m_alarms;
};

} // namespace tekil::ui::metrics

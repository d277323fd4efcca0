// The alarm thresholds, and the way to request a change.
#pragma once

#include "ui/pages/metrics/panel_footer.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

namespace tekil::ui::metrics {

class ThresholdsPanel : public QWidget {
    Q_OBJECT
public:
    explicit ThresholdsPanel(Session* session, QWidget* parent = nullptr);

    static Query query();
    void setRows(const std::optional<Rows>& rows); // no rows: not read yet
    RecordTable* table() const { return m_table; }
    Button* changeButton() const { return m_footer.action; }

Q_SIGNALS:
    void requestWanted(const QString& requestId);

private:
    const Row* selected() const;
    void updateFooter();
    void change();
    void request(const QString& limitId, std::optional<std::int64_t> threshold);

    Session* m_session;
    RecordTable* m_table;
    SnapshotModel* m_model;
    PanelFooter m_footer;
    Rows m_rows;
};

} // namespace tekil::ui::metrics

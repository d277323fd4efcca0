// The Handover page: what opened, closed and still waits since a chosen time, with notes.
#pragma once

#include "ui/pages/inbox/handover/handover_summary.h"
#include "ui/toolkit/lists/list_page.h"

#include <QElapsedTimer>

namespace tekil::ui::handover {

class HandoverPage : public ListPage {
    Q_OBJECT
public:
    explicit HandoverPage(Session* session);

    QString word() const override { return tr("Handover"); }
    Icon icon() const override { return Icon::Copy; }
    QWidget* inspector() override { return nullptr; } // a row opens on its own page
    void refreshNow() override;
    void tick() override;
    HandoverSummary* summary() const { return m_summary; }

private:
    EmptyText emptyText() const override;
    void requery() override;
    void refreshRows() override;
    void updateActions() override;
    void trigger(const QString& action) override;
    void addNote();
    void showTotals();

    HandoverSummary* m_summary;
    Label* m_note; // of the current row, in full
    QElapsedTimer m_sinceRefresh;
    bool m_isRefreshDue = false;
};

} // namespace tekil::ui::handover

// The tab "Cases": what contradicts the books, the oldest first, and the work on it.
#pragma once

#include "ui/pages/books/reconciliation/cases/case_source.h"
#include "ui/records/assignments/work_page.h"
#include "ui/records/cases/case_detail.h"

#include <QTimer>

namespace tekil::ui::reconciliation {

class CasesPanel : public recovery::WorkPage {
    Q_OBJECT
public:
    explicit CasesPanel(Session* session);

    QString word() const override { return tr("Cases"); }
    void showFiltered(const QString& filter) override;
    const CaseCounts& counts() const { return m_counts; }
    void readCounts(); // also while another page is shown: the rail tells them
    CaseDetail* detail() const { return static_cast<CaseDetail*>(spec().detail); }

Q_SIGNALS:
    void countsChanged();

private:
    EmptyText emptyText() const override;
    void retranslate() override;
    void refreshRows() override;
    void showScopes();
    void askForEnd(const QString& act, const QString& objectId);

    CaseCounts m_counts;
    bool m_hasFiles = false;
    quint64 m_countsRequest = 0;
    std::chrono::nanoseconds m_countsAt{0}, m_countsTook{0};
    QTimer m_countsLater;
};

} // namespace tekil::ui::reconciliation

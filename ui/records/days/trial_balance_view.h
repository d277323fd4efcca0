// The trial balance of one or more days, closed or open. Open days can take long to sum, so it is read once, in a task.
#pragma once

#include "ui/toolkit/db/task.h"
#include "ui/toolkit/widgets/tables/record_table.h"

namespace tekil::ui {
class SnapshotModel;
}

namespace tekil::ui::days {

class TrialBalanceView : public RecordTable {
    Q_OBJECT
public:
    explicit TrialBalanceView(Session* session);

    // Reads the days unless they are shown already. A change of `state`, such as their close, reads them again.
    void showDays(const QString& firstDay, const QString& lastDay, const QString& state = {});
    void forget() { m_shown.clear(); }
    bool isLoading() const { return m_task != nullptr; }

Q_SIGNALS:
    void loaded();

private:
    void showRows();

    Session* m_session;
    SnapshotModel* m_balances;
    std::unique_ptr<Task> m_task;
    QStringList m_shown;
    Rows m_rows;
    QString m_error;
};

} // namespace tekil::ui::days

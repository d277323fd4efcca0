// The trial balance of one or more days, closed or open: each currency with its totals, then its account codes, which
// open down to their accounts. Open days can take long to sum, so it is read once, in a task.
#pragma once

#include "ui/toolkit/db/task.h"
#include "ui/toolkit/exports/table_export.h"
#include "ui/toolkit/widgets/tables/record_table.h"

#include <QHash>

#include <functional>
#include <memory>

namespace tekil::ui {
class SnapshotModel;
}

namespace tekil::ui::days {

// The same columns for an export, from the rows of sql/console/reports/trial_balance.sql.
void addTrialBalanceColumns(TableExport& table);

class TrialBalanceView : public RecordTable {
    Q_OBJECT
public:
    explicit TrialBalanceView(Session* session);

    // Reads the days unless they are shown already. A change of `state`, such as their close, reads them again.
    void showDays(const QString& firstDay, const QString& lastDay, const QString& state = {});
    void forget() { m_shown.clear(); }
    bool isLoading() const { return m_task != nullptr; }
    static QString note(); // how to read it

Q_SIGNALS:
    void loaded();
    void accountWanted(const QString& number);

private:
    void read(const Query& query, const std::function<void(const Rows&)>& keep);
    void openRow(const QString& id);
    void showRows();

    Session* m_session;
    SnapshotModel* m_balances;
    std::unique_ptr<Task> m_task;
    QStringList m_shown;
    QString m_firstDay, m_lastDay, m_error;
    Rows m_rows;
    QHash<QString, Rows> m_accounts; // of the open codes, by their rows' ids
};

} // namespace tekil::ui::days

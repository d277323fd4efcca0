// A day's bank reconciliation: the statements' movement, what the ledger has posted, and each line in between.
#pragma once

#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/widgets/tables/record_table.h"

#include <optional>

namespace tekil::ui {
class SnapshotModel;
}

namespace tekil::ui::days {

class BankView : public RecordTable {
    Q_OBJECT
public:
    BankView();

    // The rows of sql/console/days/bank.sql, or nothing while they are not read.
    void showLines(const std::optional<Rows>& rows);
    QString note() const;

Q_SIGNALS:
    void recordWanted(const QString& pageId, const QString& recordId);

private:
    void openLine(const QString& id);

    SnapshotModel* m_lines;
    Rows m_rows;
};

} // namespace tekil::ui::days

// Pages of the open items that make up the providers' clearing balances.
#pragma once

#include "ui/db/list_source.h"

namespace tekil::ui::reconciliation {

// All but the first are also fragments of the statement.
inline const QString kAllItems = QStringLiteral("all"), kUnreportedItems = QStringLiteral("unreported"),
                     kUnpaidItems = QStringLiteral("unpaid"), kDifferenceItems = QStringLiteral("differences");

QVector<Column> clearingColumns();

class ClearingSource : public ListSource {
    Q_OBJECT
public:
    using ListSource::ListSource;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
};

} // namespace tekil::ui::reconciliation

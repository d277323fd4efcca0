// Gives the keyset model its pages of payouts: all, those that have yet to come, or those that are not as they should
// be.
#pragma once

#include "ui/db/list_source.h"
#include "ui/exports/table_export.h"

namespace tekil::ui::reconciliation {

inline const QString kAllPayouts = QStringLiteral("all"), kAwaitedPayouts = QStringLiteral("awaited"),
                     kWrongPayouts = QStringLiteral("wrong");

QVector<Column> payoutColumns();
void adjustPayoutExport(TableExport& table);

class PayoutSource : public ListSource {
    Q_OBJECT
public:
    using ListSource::ListSource;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
};

} // namespace tekil::ui::reconciliation

// Columns and cells of the Engines page, for the rows of sql/console/engines.
#pragma once

#include "ui/pages/metrics/engines/readiness_probe.h"
#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

namespace tekil::ui::engine {

QVector<Column> instanceColumns();
SnapshotRecord instanceRecord(const Row& row, const ReadinessProbe& probe, std::int64_t nowUs);
void probeInstance(const Row& row, ReadinessProbe& probe);

QVector<Column> breakerColumns();
SnapshotRecord breakerRecord(const Row& row);

QVector<Column> transactionColumns();
SnapshotRecord transactionRecord(const Row& row);
QString transactionSummary(const Rows& rows, std::int64_t nowUs);

QVector<Column> sizeColumns();
SnapshotRecord sizeRecord(const Row& row);
QString sizeSummary(const Rows& rows, std::int64_t nowUs);

} // namespace tekil::ui::engine

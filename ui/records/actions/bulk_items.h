// The payments of a bulk request, as its preview and console.action_items list them, and their texts.
#pragma once

#include "ui/toolkit/widgets/tables/snapshot_model.h"

#include <QJsonArray>
#include <QJsonObject>

namespace tekil::ui::actions {

struct BulkItems {
    QVector<SnapshotRecord> records; // contrary evidence first, then what is resolved, then the rest
    int waiting = 0, applied = 0, skipped = 0, changed = 0, leftOut = 0;
    int conflicts = 0; // among the payments that are or will be resolved
    int contradicted = 0; // among the others
    QStringList optional; // the ids that are included only if the requester chooses them
    QJsonObject current; // the count and totals of the items that are or will be resolved
};

QVector<Column> bulkColumns();
BulkItems bulkItemsOf(const QJsonArray& items);

// These take the member "bulk" of an effect. Its member "current", if any, has what is left of it.
QJsonArray bulkTotals(const QJsonObject& bulk);
QString bulkCountText(const QJsonObject& bulk); // "37 payments", "2 of 50 operations"
QString bulkTotalsText(const QJsonObject& bulk); // "1,180.00 EUR + 14,120.00 TRY"

} // namespace tekil::ui::actions

// The columns and rows of the page's three tables, from the statements in sql/console/days.
#pragma once

#include "ui/db/connection.h"
#include "ui/db/keyset_model.h"
#include "ui/widgets/tables/snapshot_model.h"

namespace tekil::ui::days {

// The fields of items.sql.
enum ItemField : std::uint8_t {
    ItemId,
    ItemKind,
    ItemObject,
    ItemProvider,
    ItemDetail,
    ItemAmount,
    ItemCurrency,
    ItemExponent,
    ItemCarriedBy,
    ItemCarriedUs,
    ItemNote,
    ItemPreviousNote,
    ItemCount,
    ItemOpenCount,
};

StateWord dayStatus(const QString& code);

QVector<Column> dayColumns();
RecordRow dayRow(const Row& row);
QVector<Column> itemColumns();
SnapshotRecord itemRecord(const Row& row);
// Translates a name that a closed day stores: that of tekil.account_class, followed by the provider for clearing.
QString accountTitle(const QString& stored);
QVector<Column> balanceColumns();
SnapshotRecord balanceRecord(const Row& row);

} // namespace tekil::ui::days

// The columns and rows of the page's list and checklist, from the statements in sql/console/days.
#pragma once

#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/db/keyset_model.h"
#include "ui/toolkit/db/list_declaration.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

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

ListDeclaration dayList();
QVector<Column> itemColumns();
SnapshotRecord itemRecord(const Row& row);

} // namespace tekil::ui::days

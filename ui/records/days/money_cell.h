// An amount of a statement's row, as a table's cell.
#pragma once

#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui::days {

// The row also has the columns `currency` and `exponent`.
inline QVariant moneyCell(const Row& row, const char* column)
{
    if (row.isNull(column))
        return {};
    return QVariant::fromValue(
        Amount{row.int64(column), static_cast<int>(row.int64("exponent")), row.text("currency")});
}

} // namespace tekil::ui::days

#include "ui/records/transfers/movement.h"

#include "sql_console.h"

namespace tekil::ui::transfers {

Movement movementOf(const Row& row)
{
    return {.id = row.text(0),
            .kind = row.text(1),
            .status = row.text(2),
            .amount = {row.int64(3), static_cast<int>(row.int64(5)), row.text(4)},
            .reference = row.text(7),
            .key = row.text(8),
            .merchant = row.text(9),
            .provider = row.text(12),
            .providerReference = row.text(13),
            .destination = row.text(14),
            .description = row.text(15),
            .failureCode = row.text(16),
            .unknownReason = row.text(17),
            .returnCode = row.text(18),
            .accountId = row.int64(10),
            .toAccountId = row.int64Or(11, 0),
            .createdUs = row.int64(6),
            .completedUs = row.int64Or(19, 0),
            .returnedUs = row.int64Or(20, 0),
            .inquiryUs = row.int64Or(22, 0),
            .canAsk = row.boolean(21),
            .isInTransit = row.boolean(23),
            .isResolutionRequested = row.boolean(24)};
}

ListQuery movementList()
{
    return ListQuery(sql::console::transfers::list);
}

} // namespace tekil::ui::transfers

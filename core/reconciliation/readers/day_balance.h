// The running balance of a bank statement that declares only its opening balance.
#pragma once

#include "core/reconciliation/readers/common/settlement_line.h"

namespace tekil::reconciliation {

class DayBalance {
public:
    // Sets the entry's balances. `moved` is the sum of the statement's entries before it.
    void mark(SettlementLine& entry, const std::optional<Money>& opening, std::int64_t moved)
    {
        std::int64_t before = 0, after = 0;
        if (!opening || __builtin_add_overflow(opening->minor(), moved, &before)
            || __builtin_add_overflow(before, entry.gross.value().minor(), &after))
            return;
        if (entry.bookingDate != m_day)
            m_opening = before;
        m_day = entry.bookingDate;
        entry.marks.balance = after;
        entry.marks.opening = m_opening;
    }

private:
    std::string m_day;
    std::optional<std::int64_t> m_opening;
};

} // namespace tekil::reconciliation

// Checks that each balance follows from its neighbour and the rows between them, oldest or newest row first.
#pragma once

#include "core/reconciliation/readers/common/proof.h"
#include "core/reconciliation/readers/daily_balances.h"

namespace tekil::reconciliation {

class RunningBalance {
public:
    // A row's amount, and the balance after it if the row has one. An opening or closing balance has the amount 0.
    void add(std::int64_t physicalLine, std::string_view day, std::int64_t amount, const std::optional<Money>& balance);
    bool holds() const
    {
        return m_count > 1 && !m_mixed && (!m_down || !m_up || m_daysDown.holds() || m_daysUp.holds());
    }
    // Whether the balances hold, and these lines lie between the first and the last of them.
    bool covers(std::int64_t firstLine, std::int64_t lastLine) const
    {
        return holds() && firstLine >= m_firstLine && lastLine <= m_lastLine;
    }
    std::int64_t oldestLine() const { return m_down ? m_lastLine : m_firstLine; } // that has a balance
    void conclude(Proof& proof) const;

private:
    struct Break {
        std::int64_t physicalLine = 0;
        std::string declared, computed;
    };
    std::optional<Break> m_down, m_up; // the first balance that fails with the oldest, or the newest, row first
    DailyBalances m_daysDown{DailyBalances::Rows::NewestFirst}, m_daysUp{DailyBalances::Rows::OldestFirst};
    std::optional<Money> m_balance;
    std::int64_t m_count = 0, m_firstLine = 0, m_lastLine = 0, m_amount = 0;
    std::int64_t m_between = 0, m_firstBetween = 0; // rows since the last balance
    bool m_mixed = false, m_overflow = false;
};

} // namespace tekil::reconciliation

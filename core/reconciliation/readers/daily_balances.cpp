#include "core/reconciliation/readers/daily_balances.h"

namespace tekil::reconciliation {

void DailyBalances::startDay(std::string_view day)
{
    m_isBroken = !holds();
    if (m_above)
        m_below = m_above;
    else if (m_below)
        m_isBroken = __builtin_sub_overflow(*m_below, m_change, &*m_below) || m_isBroken;
    m_above.reset();
    m_change = 0;
    m_day = day;
}

void DailyBalances::add(std::string_view day, std::int64_t amount, std::optional<std::int64_t> balance)
{
    if (day != m_day)
        startDay(day);
    if (m_rows == Rows::OldestFirst)
        m_isBroken = __builtin_add_overflow(m_change, amount, &m_change) || m_isBroken;
    if (std::int64_t above = 0; balance) {
        m_isBroken = __builtin_sub_overflow(*balance, m_change, &above) || m_above.value_or(above) != above
                     || m_isBroken;
        m_above = above;
    }
    if (m_rows == Rows::NewestFirst)
        m_isBroken = __builtin_sub_overflow(m_change, amount, &m_change) || m_isBroken;
}

bool DailyBalances::holds() const
{
    std::int64_t below = 0;
    return !m_isBroken
           && (!m_above || !m_below || (!__builtin_add_overflow(*m_above, m_change, &below) && below == *m_below));
}

} // namespace tekil::reconciliation

#include "core/reconciliation/readers/running_balance.h"

#include "core/reconciliation/readers/common/reasons.h"

namespace tekil::reconciliation {

void RunningBalance::add(std::int64_t physicalLine, std::string_view day, std::int64_t amount,
                         const std::optional<Money>& balance)
{
    for (DailyBalances* days : {&m_daysDown, &m_daysUp})
        days->add(day, amount, balance ? std::optional(balance->minor()) : std::nullopt);
    if (!balance) {
        m_overflow = __builtin_add_overflow(m_between, amount, &m_between) || m_overflow;
        m_firstBetween = m_firstBetween == 0 ? physicalLine : m_firstBetween;
        return;
    }
    if (m_balance) {
        m_mixed = m_mixed || !(balance->currency() == m_balance->currency());
        std::int64_t down = 0, up = 0;
        const bool downFits = !m_overflow && !__builtin_add_overflow(m_balance->minor(), m_between, &down)
                              && !__builtin_add_overflow(down, amount, &down);
        const bool upFits = !m_overflow && !__builtin_sub_overflow(m_balance->minor(), m_between, &up)
                            && !__builtin_sub_overflow(up, m_amount, &up);
        const int exponent = balance->currency().exponent();
        if (!m_down && (!downFits || down != balance->minor()))
            m_down = Break{physicalLine, balance->decimal(), decimalFromMinor(down, exponent)};
        if (!m_up && (!upFits || up != balance->minor()))
            m_up = Break{physicalLine, balance->decimal(), decimalFromMinor(up, exponent)};
    } else {
        m_firstLine = physicalLine;
    }
    ++m_count;
    m_lastLine = physicalLine;
    m_balance = balance;
    m_amount = amount;
    m_between = m_firstBetween = 0;
    m_overflow = false;
}

void RunningBalance::conclude(Proof& proof) const
{
    if (m_count == 1)
        proof.unchecked(m_firstLine, reason("only_balance"));
    if (m_count < 2)
        return;
    if (m_mixed)
        return proof.contradict(0, reason("running_balance_currencies"));
    if (m_down && m_up && !holds()) {
        // The order that held longer is the file's.
        const Break& broken = m_up->physicalLine > m_down->physicalLine ? *m_up : *m_down;
        return proof.check(Finding{.physicalLine = broken.physicalLine,
                                   .what = reason("running_balance"),
                                   .declared = broken.declared,
                                   .computed = broken.computed});
    }
    proof.check(Finding{.what = reason("running_balance_holds"),
                        .declared = std::to_string(m_count) + " lines",
                        .computed = "each follows from its neighbour",
                        .holds = true});
    if (m_firstBetween > 0)
        proof.uncovered(m_firstBetween, reason("rows_after_balance"));
}

} // namespace tekil::reconciliation

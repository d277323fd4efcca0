// Checks running balances where the days are in one order, and each day's rows in the other.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tekil::reconciliation {

// In either order, the balance below a day's rows is the balance above those of the day listed before it.
class DailyBalances {
public:
    enum class Rows : std::uint8_t { OldestFirst, NewestFirst };
    explicit DailyBalances(Rows rows) : m_rows(rows) {}

    void add(std::string_view day, std::int64_t amount, std::optional<std::int64_t> balance);
    bool holds() const;

private:
    void startDay(std::string_view day);

    Rows m_rows;
    std::string m_day;
    std::optional<std::int64_t> m_above, m_below; // the balances around this day's rows, where known
    std::int64_t m_change = 0; // from `m_above` to the present row
    bool m_isBroken = false;
};

} // namespace tekil::reconciliation

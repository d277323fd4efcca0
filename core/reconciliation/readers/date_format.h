// The date format of one table: the profile's patterns, with or without a time, and ISO 8601. Where a spreadsheet may
// have changed the format, the order of day and month in "3/9/2026" must follow from another date of the file.
#pragma once

#include "core/reconciliation/profile.h"
#include "core/reconciliation/readers/ambiguity.h"

namespace tekil::reconciliation {

class DateFormat {
public:
    // resaved: the file is a workbook, or has another separator than the profile's.
    DateFormat(const Profile& profile, bool resaved);

    Result<CivilTime> read(std::string_view text, const CellPlace& place);
    bool isDate(std::string_view text) const;
    // The first date that had two readings, if no other date decided between them.
    std::optional<Ambiguity> ambiguity() const { return m_order == Order::DayFirst ? std::nullopt : m_ambiguity; }

private:
    enum class Order : std::uint8_t { Undecided, DayFirst, MonthFirst };
    Result<CivilTime> readEitherOrder(std::string_view text, const CellPlace& place);

    const Profile& m_profile;
    bool m_resaved;
    std::vector<std::string> m_patterns, m_dayFirst, m_monthFirst;
    Order m_order = Order::Undecided;
    std::optional<Ambiguity> m_ambiguity;
};

// The offset in seconds of "+03", "GMT+03:00" or "UTC-5".
std::optional<int> readOffset(std::string_view zone);

} // namespace tekil::reconciliation

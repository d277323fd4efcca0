// The date format of one table: the profile's patterns, with or without a time, and ISO 8601. Where a spreadsheet may
// have changed the format, the order of day and month in "3/9/2026" must follow from another date of the file.
#pragma once

#include "core/reconciliation/readers/ambiguity.h"
#include "core/reconciliation/readers/common/profile.h"

namespace tekil::reconciliation {

class DateFormat {
public:
    // resaved: the file is a workbook, or has another separator than the profile's.
    DateFormat(const Profile& profile, bool resaved);

    Result<CivilTime> read(std::string_view text, const CellPlace& place);
    bool isDate(std::string_view text) const;
    // The first date that had two readings, if no other date decided between them.
    std::optional<Ambiguity> ambiguity() const;
    // Dates were read day first before another one showed the opposite. The file must be read again.
    bool needsMonthFirst() const { return m_order == Order::MonthFirst && m_hasGuessed; }
    // Notes a sale whose value date is before it, unless the month comes first.
    void checkValueDate(std::string_view sold, std::string_view paid, const CellPlace& place);

private:
    enum class Order : std::uint8_t { Undecided, DayFirst, MonthFirst };
    Result<CivilTime> readEitherOrder(std::string_view text, const CellPlace& place);

    const Profile& m_profile;
    bool m_resaved;
    bool m_hasGuessed = false, m_hasLateDay = false; // a day that can be no month
    std::vector<std::string> m_patterns, m_dayFirst, m_monthFirst;
    Order m_order = Order::Undecided;
    std::optional<Ambiguity> m_ambiguity, m_paidEarly;
};

// The offset in seconds of "+03", "GMT+03:00" or "UTC-5".
std::optional<int> readOffset(std::string_view zone);

} // namespace tekil::reconciliation

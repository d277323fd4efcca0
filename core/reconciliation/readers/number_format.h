// The number format of one table. It is the profile's, unless a spreadsheet may have changed it: then the first number
// that only one decimal separator can read decides for the whole file. No cell is judged on its own.
#pragma once

#include "core/reconciliation/readers/ambiguity.h"
#include "core/reconciliation/readers/common/profile.h"

namespace tekil::reconciliation {

class NumberFormat {
public:
    // resaved: the file is a workbook, or has another separator than the profile's.
    NumberFormat(const Profile& profile, bool resaved);

    // With a `remainder` the amount may be rounded, as by readRounded(). isTyped: a workbook's number cell.
    Result<Money> read(std::string_view text, bool isTyped, Currency currency, const CellPlace& place,
                       std::int64_t* remainder = nullptr);
    // The first number that had two readings, if no other number decided between them.
    std::optional<Ambiguity> ambiguity() const { return m_use == Use::Own ? std::nullopt : m_ambiguity; }

private:
    enum class Use : std::uint8_t { Undecided, Own, Other };
    void decide(std::string_view text, Currency currency, const CellPlace& place);

    NumberRules m_own, m_other, m_typed;
    bool m_mayChange, m_checksAmbiguity, m_checksCurrency, m_groups;
    Use m_use = Use::Undecided;
    std::optional<Ambiguity> m_ambiguity;
};

} // namespace tekil::reconciliation

#include "core/reconciliation/import/converted_rows.h"

#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/text_lines.h"
#include "core/reconciliation/readers/csv_columns.h"

namespace tekil::reconciliation {

void ConvertedRows::add(const SettlementLine& line)
{
    if (!line.mayBeConverted)
        return;
    m_lacksOriginal.resize(static_cast<std::size_t>(line.record));
    m_lacksOriginal.push_back(true);
}

Result<void> ConvertedRows::check(const db::Rows& matched, const Profile& profile) const
{
    constexpr std::size_t kCode = 3;
    for (int row = 0; row < matched.count(); ++row) {
        if (matched.text(row, 0) != "other_currency")
            continue;
        const auto record = static_cast<std::size_t>(matched.int64(row, 2));
        const std::string_view facts = matched.text(row, 1);
        if (record < m_lacksOriginal.size() && m_lacksOriginal[record])
            return refusedAt(readCount(facts.substr(2 * kCode)).value_or(0),
                             reason("original_amount_missing", facts.substr(0, kCode), facts.substr(kCode, kCode),
                                    namesOf(profile, {Role::OriginalGross, Role::OriginalCurrency})));
    }
    return {};
}

} // namespace tekil::reconciliation

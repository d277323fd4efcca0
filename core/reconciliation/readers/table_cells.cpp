#include "core/reconciliation/readers/table_cells.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/vocabulary.h"

#include <algorithm>

namespace tekil::reconciliation {

TableCells::TableCells(const Profile& profile, const CsvColumns& columns, char separator)
    : m_profile(profile), m_columns(columns), m_numbers(profile, profile.typedCells || separator != profile.separator),
      m_dates(profile, profile.typedCells || separator != profile.separator)
{
}

Error TableCells::wrong(int column, const Reason& why) const
{
    return failure(ErrorCode::RequestInvalid,
                   column < 0 ? why : reason("in_column", inQuotes(m_columns.nameAt(column)), why));
}

Result<Money> TableCells::amount(const CsvRecord& record, int column, Currency currency, std::int64_t* remainder)
{
    const auto at = static_cast<std::size_t>(column);
    const bool isTyped = m_profile.typedCells && at < record.quoted.size() && !record.quoted[at];
    auto read = m_numbers.read(cellAt(record.cells, column), isTyped, currency, {record.physicalLine, column},
                               remainder);
    return read ? read : wrong(column, reasonOf(read.error()));
}

Result<CivilTime> TableCells::time(const CsvRecord& record, int column, std::string_view text)
{
    auto read = m_dates.read(text, {record.physicalLine, column});
    return read ? read : wrong(column, reasonOf(read.error()));
}

Result<Currency> TableCells::currencyOf(std::string_view text) const
{
    const std::string code = upperCase(text);
    if (const auto named = m_profile.currencyNames.find(code); named != m_profile.currencyNames.end())
        return Currency::fromCode(named->second);
    if (auto currency = Currency::fromCode(code))
        return currency;
    if (const auto currency = currencyOfNumber(text))
        return *currency;
    // "$" and "Dollar" name many currencies.
    if (const auto currency = currencyOfValue(text); currency && code != "$" && code != "DOLLAR")
        return *currency;
    return failure(ErrorCode::CurrencyInvalid, reason("currency_unknown", inQuotes(text)));
}

std::optional<Currency> TableCells::fileCurrency() const
{
    if (m_columns.currency())
        return m_columns.currency();
    return m_declared ? m_declared : m_profile.currency;
}

Result<Currency> TableCells::currency(const CsvRecord& record) const
{
    for (const Role role : {Role::Currency, Role::NetCurrency}) {
        const int column = m_columns.indexOf(role, record.cells);
        const std::string_view text = cellAt(record.cells, column);
        if (isBlank(text))
            continue;
        auto own = currencyOf(text);
        if (!own)
            return wrong(column, reasonOf(own.error()));
        if (m_columns.currency() && !(*m_columns.currency() == *own))
            return wrong(column, reason("currency_contradicts_header", inQuotes(text)));
        return own;
    }
    if (const auto common = fileCurrency())
        return *common;
    return wrong(m_columns.indexOf(Role::Currency, record.cells), reason("currency_missing"));
}

bool TableCells::isDated() const
{
    return m_columns.has(Role::EventAt) || m_columns.has(Role::BookingDate) || m_columns.has(Role::ValueDate);
}

bool TableCells::hasDate(const CsvRecord& record) const
{
    return std::ranges::any_of(std::array{Role::EventAt, Role::BookingDate, Role::ValueDate}, [&](Role role) {
        const std::string_view text = m_columns.of(role, record.cells);
        return hasDigit(text) && m_dates.isDate(text);
    });
}

void TableCells::checkValueDate(const CsvRecord& record)
{
    const int column = m_columns.indexOf(Role::ValueDate, record.cells);
    m_dates.checkValueDate(m_columns.of(Role::EventAt, record.cells), cellAt(record.cells, column),
                           {record.physicalLine, column});
}

void TableCells::conclude(Proof& proof) const
{
    for (const auto& open : {m_numbers.ambiguity(), m_dates.ambiguity()})
        if (open)
            proof.refuse(open->place.physicalLine, reason("format_undecided", wrong(open->place.column, open->why)));
}

} // namespace tekil::reconciliation

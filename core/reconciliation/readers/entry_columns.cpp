#include "core/reconciliation/readers/entry_columns.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/vocabulary.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostMoreText = 4'096, kMostAccount = 34;

// The first account number or IBAN in a text, without its blanks and hyphens. Dates and amounts are none.
std::string accountNumberIn(std::string_view text)
{
    constexpr std::ptrdiff_t kFewestDigits = 5;
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    const auto isDate = [&](std::string_view word) {
        return word.size() == 10 && ((!isDigit(word[2]) && word[2] == word[5]) || (word[4] == '-' && word[7] == '-'));
    };
    std::string number;
    while (!text.empty()) {
        const std::string_view word = text.substr(0, text.find_first_of(" :;()"));
        text.remove_prefix(std::min(text.size(), word.size() + 1));
        if (hasDigit(word) && !isDate(word) && word.find(',') == std::string_view::npos)
            std::ranges::copy_if(upperCase(word), std::back_inserter(number),
                                 [&](char c) { return isDigit(c) || (c >= 'A' && c <= 'Z'); });
        else if (std::ranges::count_if(number, isDigit) >= kFewestDigits)
            break;
        else if (word != "-" && word != "/")
            number.clear();
    }
    return std::ranges::count_if(number, isDigit) >= kFewestDigits ? number.substr(0, kMostAccount) : std::string();
}

bool isIbanShaped(std::string_view number)
{
    constexpr std::size_t kShortestIban = 15;
    return number.size() >= kShortestIban && !hasDigit(number.substr(0, 2)) && readCount(number.substr(2, 2));
}

std::string timeIn(std::string_view cell)
{
    constexpr int kNoon = 12;
    const std::size_t colon = cell.find_first_of(":.");
    if (colon == std::string_view::npos)
        return {};
    const auto hour = readCount(cell.substr(0, colon)), minute = readCount(cell.substr(colon + 1, 2));
    if (!hour || !minute || *hour > 23 || *minute > 59)
        return {};
    const int written = static_cast<int>(*hour);
    return clockText(cell.ends_with('M') ? written % kNoon + (cell.ends_with("PM") ? kNoon : 0) : written,
                     static_cast<int>(*minute));
}

} // namespace

std::string clockText(int hour, int minute)
{
    const auto twoDigits = [](int number) { return (number < 10 ? "0" : "") + std::to_string(number); };
    return hour == 0 && minute == 0 ? std::string() : twoDigits(hour) + ":" + twoDigits(minute);
}

// An IBAN counts wherever it stands; another number needs a label before it or above it.
void EntryColumns::takeTitle(const CsvRecord& record)
{
    const int above = std::exchange(m_labelCell, -1);
    int label = -1;
    for (int index = 0; std::cmp_less(index, record.cells.size()); ++index) {
        const std::string_view cell = cellAt(record.cells, index);
        if (cell.empty())
            continue;
        const bool isLabel = mentionsAccount(cell);
        const std::string number = accountNumberIn(cell);
        if (isIbanShaped(number) ? !isIbanShaped(m_account)
                                 : m_account.empty() && (isLabel || label >= 0 || index == above))
            m_account = number;
        label = isLabel ? index : -1;
        if (isLabel && m_labelCell < 0)
            m_labelCell = index;
    }
}

void EntryColumns::takeHeader()
{
    m_accountColumn = m_timeColumn = -1;
    m_textColumns = m_columns.watched();
    for (int index = 0; std::cmp_less(index, m_columns.width()); ++index) {
        const std::string name = m_columns.nameAt(index);
        if (m_accountColumn < 0 && namesOwnAccount(name))
            m_accountColumn = index;
        else if (namesTimeOfDay(name))
            m_timeColumn = index;
        else if (std::ranges::find(m_columns.unknown(), index) != m_columns.unknown().end())
            m_textColumns.push_back(index);
    }
    const std::string accountName = m_accountColumn < 0 ? std::string() : folded(m_columns.nameAt(m_accountColumn));
    m_mayBePayer = accountName == "iban" || accountName == "iban no";
}

void EntryColumns::mark(const CsvRecord& record, SettlementLine& entry) const
{
    if (entry.refs.acquirerMerchant.empty()) {
        const std::string own = accountNumberIn(cellAt(record.cells, m_accountColumn));
        entry.marks.account = own.empty() ? m_account : own;
        // A column named only "IBAN" may be the payer's; see tekil.bank_entry.
        if (m_mayBePayer && isIbanShaped(own))
            entry.moreText.append(" ").append(own);
    }
    if (entry.marks.time.empty())
        entry.marks.time = timeIn(cellAt(record.cells, m_timeColumn));
    for (const int column : m_textColumns)
        if (const std::string_view text = cellAt(record.cells, column);
            hasDigit(text) && entry.moreText.size() < kMostMoreText)
            entry.moreText.append(" ").append(text.substr(0, kMostMoreText));
}

} // namespace tekil::reconciliation

#include "core/reconciliation/readers/unmapped_columns.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostColumns = 1'000, kMostValues = 64, kMostValueBytes = 48;

bool isZero(std::string_view value)
{
    return value.find_first_not_of("0.,") == std::string_view::npos;
}

bool saysNo(std::string_view value)
{
    const std::string word = folded(value);
    return isZero(value) || word == "hayir" || word == "h" || word == "yok" || word == "no" || word == "n"
           || word == "false" || word == "nein";
}

bool saysCancelled(std::string_view value)
{
    const std::string word = folded(value);
    return word == "iptal edildi" || word == "storniert" || word == "cancelled" || word == "canceled";
}

// Whether such a row can complete an Unknown payment or refund.
bool isEvidence(const SettlementLine& line)
{
    return line.state == MoneyState::Booked
           && (line.kind == LineKind::Sale || line.kind == LineKind::Refund || line.kind == LineKind::Void
               || line.kind == LineKind::Withdrawal || line.kind == LineKind::WithdrawalReturn);
}

// The aspect in which a word disagrees with how its row was read.
std::optional<Aspect> contradiction(Meaning meaning, const SettlementLine& line, bool isStatus)
{
    const std::int64_t moved = (line.net ? line.net : line.gross).value().minor();
    const bool isSale = line.kind == LineKind::Sale, isEntry = line.kind == LineKind::Entry;
    const auto when = [](bool holds, Aspect aspect) { return holds ? std::optional(aspect) : std::nullopt; };
    switch (meaning) {
    case Meaning::Failed: return Aspect::Status;
    case Meaning::Pending: return when(line.state == MoneyState::Booked, Aspect::Status);
    case Meaning::Debit: return when(moved > 0, Aspect::Direction);
    case Meaning::Credit: return when(moved < 0, Aspect::Direction);
    // A bank credit that cancels a fee is real money.
    case Meaning::Void: return isSale ? Aspect::Type : when(isEntry && moved > 0 && isStatus, Aspect::Status);
    case Meaning::Refund:
    case Meaning::Chargeback:
    case Meaning::Fee: return when(isSale, Aspect::Type);
    case Meaning::Booked:
    case Meaning::Sale: break;
    }
    return std::nullopt;
}

} // namespace

void UnmappedColumns::takeHeader(std::int64_t physicalLine)
{
    for (Column& column : m_watched)
        column.index = -1;
    for (const auto* indexes : {&m_columns.unknown(), &m_columns.watched()}) {
        for (const int index : *indexes) {
            const std::string name = m_columns.nameAt(index);
            const auto known = std::ranges::find_if(
                m_watched, [&](const Column& column) { return column.index < 0 && column.name == name; });
            if (known != m_watched.end()) {
                known->index = index;
            } else if (m_watched.size() < kMostColumns) {
                Column& column = m_watched.emplace_back();
                column.index = index;
                column.name = name;
                column.headerLine = physicalLine;
                column.aspect = aspectOfName(name);
                column.isUnknown = indexes == &m_columns.unknown();
                column.isUnrelated = isAboutSomethingElse(name);
                column.isOriginal = folded(name).starts_with("ori") || folded(name).starts_with("fremd");
            }
        }
    }
}

std::optional<Meaning> UnmappedColumns::meaningIn(Column& column, std::string_view value) const
{
    if (const auto known = column.values.find(value); known != column.values.end())
        return known->second;
    // Past the first values a column with digits holds references or figures, and looking each up would be slow.
    const bool isFull = column.values.size() >= kMostValues;
    if (isFull && hasDigit(value))
        return std::nullopt;
    auto meaning = meaningOfValue(value);
    const std::string word = wordOf(value);
    const auto kind = m_profile.kinds.find(word);
    if (column.aspect == Aspect::Status
        && (value == "00" || std::ranges::find(m_profile.bookedWords, word) != m_profile.bookedWords.end()))
        meaning = Meaning::Booked;
    else if (!meaning && kind != m_profile.kinds.end() && kind->second == LineKind::Sale)
        meaning = Meaning::Sale;
    else if (!meaning && m_profile.hasIgnoreList && m_profile.kind != ReportKind::Statement
             && value.find(' ') != std::string_view::npos && mentionsFailure(value))
        meaning = Meaning::Failed;
    if (!isFull)
        column.values.emplace(value.substr(0, kMostValueBytes + 1), meaning);
    return meaning;
}

bool UnmappedColumns::contradictsCurrency(const Column& column, std::string_view value,
                                          const SettlementLine& line) const
{
    // A stored profile that reads a currency column has made its choice among several, and an original currency
    // beside the booked one changes nothing.
    if (m_columns.has(Role::Currency) && (!m_profile.hasIgnoreList || column.isOriginal))
        return false;
    const bool isNamed = column.aspect == Aspect::Currency;
    constexpr std::size_t kMostCurrencyBytes = 16;
    if (!isNamed && (value.size() > kMostCurrencyBytes || hasDigit(value)))
        return false;
    auto currency = hasDigit(value) ? currencyOfNumber(value) : currencyOfValue(value);
    if (const auto alias = m_profile.currencyNames.find(upperCase(value)); alias != m_profile.currencyNames.end())
        currency = Currency::fromCode(alias->second).value();
    // "ALL" and "Top" are currency codes too.
    else if (currency && !isNamed && folded(value).size() == 3 && !currencyInText(upperCase(value)))
        return false;
    return currency ? !(*currency == moneyOf(line).value().currency()) : isNamed;
}

void UnmappedColumns::takeValue(Column& column, std::string_view value, const SettlementLine& line) const
{
    const auto doubt = [&](std::optional<Doubt>& slot, Aspect aspect) {
        if (!slot)
            slot = Doubt{aspect, line.physicalLine, std::string(value.substr(0, 2 * kMostValueBytes))};
    };
    doubt(column.first, Aspect::Direction);
    if (column.sure)
        return;
    if (contradictsCurrency(column, value, line))
        return doubt(column.sure, Aspect::Currency);
    const auto meaning = meaningIn(column, value);
    // In a column that the profile names, any known word will do; one that contradicts the row refuses the file.
    if (isEvidence(line) && (column.isUnknown ? meaning != Meaning::Booked : !meaning))
        column.isUnread = true;
    if (column.isUnrelated) {
        if (meaning == Meaning::Failed)
            doubt(column.sure, Aspect::Status);
        return;
    }
    if (line.kind == LineKind::Sale && meaning != Meaning::Booked && value != "00")
        doubt(column.notBooked, Aspect::Status);
    const bool isDirection = meaning == Meaning::Debit || meaning == Meaning::Credit;
    const bool isStatus = column.aspect == Aspect::Status || (meaning == Meaning::Void && saysCancelled(value));
    if (const auto aspect = meaning ? contradiction(*meaning, line, isStatus) : std::nullopt)
        doubt(isDirection && column.aspect != Aspect::Direction ? column.direction : column.sure, *aspect);
    const bool isExplained = meaning && (!isDirection || column.aspect != Aspect::Status);
    if (isExplained || !column.aspect)
        return;
    if (*column.aspect == Aspect::Status && line.state == MoneyState::Booked)
        doubt(column.sure, Aspect::Status);
    else if (*column.aspect == Aspect::Direction && !isZero(value))
        doubt(column.sure, Aspect::Direction);
    else if (*column.aspect == Aspect::Type && line.kind == LineKind::Sale && !saysNo(value))
        doubt(column.oddType, Aspect::Type);
}

void UnmappedColumns::takeRow(const CsvRecord& record, const SettlementLine& line)
{
    for (Column& column : m_watched) {
        const std::string_view value = cellAt(record.cells, column.index);
        const bool isSign = value == "-" && (column.aspect == Aspect::Direction || line.kind == LineKind::Entry);
        column.hasGaps = column.hasGaps || (column.index >= 0 && isBlank(value) && isEvidence(line));
        if (isSign || !isBlank(value))
            takeValue(column, value, line);
        else if (column.index >= 0 && column.aspect == Aspect::Status && !column.blank && line.kind == LineKind::Sale)
            column.blank = Doubt{Aspect::Status, line.physicalLine, std::string(value)};
    }
}

std::optional<UnmappedColumns::Doubt> UnmappedColumns::verdict(const Column& column, bool hasDirections) const
{
    if (column.sure)
        return column.sure;
    const auto isBooked = [](const auto& each) { return each.second == Meaning::Booked; };
    if (column.blank && std::ranges::any_of(column.values, isBooked))
        return column.blank;
    // Where some sales are approved or have the code 00, any other value may be a decline.
    const bool hasCodes = column.values.contains("00")
                          && std::ranges::all_of(column.values, [](const auto& each) { return each.first.size() <= 3; })
                          && !folded(column.name).starts_with("taksit");
    if (column.notBooked && m_profile.hasIgnoreList && (hasCodes || std::ranges::any_of(column.values, isBooked)))
        return column.notBooked;
    const auto isCurrency = [](const auto& each) { return currencyOfNumber(each.first).has_value(); };
    if (column.values.size() > 1 && !m_columns.has(Role::Currency) && std::ranges::all_of(column.values, isCurrency))
        return Doubt{Aspect::Currency, column.first.value().physicalLine, column.first.value().value};
    // A stored profile keeps reading files whose rows all have the same unknown type.
    if (column.oddType && (m_profile.hasIgnoreList || column.values.size() > 1))
        return column.oddType;
    if (hasDirections)
        return std::nullopt;
    const bool isPair = column.values.size() == 2;
    // One letter or a dash means a direction only beside its opposite, or alone in a statement.
    const bool isAllDirections = std::ranges::all_of(column.values, [](const auto& each) {
        return each.second == Meaning::Debit || each.second == Meaning::Credit;
    });
    const bool isStatement = m_profile.kind == ReportKind::Statement;
    if (column.direction
        && (column.direction->value.size() > 1 || (isPair && (isAllDirections || isStatement))
            || (isStatement && column.values.size() == 1 && column.direction->value != "-")))
        return column.direction;
    // In a statement whose amounts are all positive, two short codes are debit and credit in some language.
    const bool isShort = std::ranges::all_of(
        column.values, [](const auto& each) { return each.first.size() <= 2 && !hasDigit(each.first); });
    if (isStatement && m_profile.hasIgnoreList && !column.isUnrelated && isPair && isShort && !column.aspect)
        return column.first;
    return std::nullopt;
}

// An unknown column passes only if it says "approved" on every such row: a decline may be the row without a value.
const UnmappedColumns::Column* UnmappedColumns::firstUnread() const
{
    const auto found = std::ranges::find_if(m_watched, [](const Column& column) {
        return column.isUnread || (column.isUnknown && column.first && column.hasGaps);
    });
    return found == m_watched.end() ? nullptr : &*found;
}

std::string UnmappedColumns::unreadColumn() const
{
    const Column* column = firstUnread();
    return column ? column->name : std::string();
}

void UnmappedColumns::conclude(Proof& proof, bool hasDirections) const
{
    std::optional<Doubt> first;
    std::string name;
    for (const Column& column : m_watched) {
        const auto doubt = verdict(column, hasDirections);
        if (doubt && (!first || doubt->physicalLine < first->physicalLine)) {
            first = doubt;
            name = column.name;
        }
        if (column.isUnknown && (column.first || !column.name.starts_with('#')))
            proof.note(column.headerLine, reason("column_unknown", column.name));
    }
    if (first)
        proof.refuse(first->physicalLine,
                     reason("column_unmapped", inQuotes(name), reasonOf(first->aspect), inQuotes(first->value)));
    else if (const Column* unread = firstUnread())
        proof.note(unread->headerLine, reason("column_blocks_proof", inQuotes(unread->name)));
}

std::vector<std::string> UnmappedColumns::names() const
{
    std::vector<std::string> out;
    for (const Column& column : m_watched)
        if (column.isUnknown && (column.first || !column.name.starts_with('#')))
            out.push_back(column.name);
    return out;
}

} // namespace tekil::reconciliation

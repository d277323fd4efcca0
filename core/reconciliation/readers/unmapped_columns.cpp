#include "core/reconciliation/readers/unmapped_columns.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>
#include <array>

namespace tekil::reconciliation {

namespace {

using Kind = LayoutQuestion::Kind;

constexpr std::size_t kMostColumns = 1'000, kLongestValue = 64;

template <class List, class Value>
bool contains(const List& list, const Value& value)
{
    return std::ranges::find(list, value) != list.end();
}

// Whether such a row can complete an Unknown payment or refund.
bool isEvidence(const SettlementLine& line)
{
    return line.state == MoneyState::Booked
           && (line.kind == LineKind::Sale || line.kind == LineKind::Refund || line.kind == LineKind::Void
               || line.kind == LineKind::Withdrawal || line.kind == LineKind::WithdrawalReturn);
}

// A stated net amount that equals gross less the named fees leaves no room for another amount. It does not say when
// the money is paid out, and without a fee it does not show that the provider has settled a sale.
RowProof proofOf(const SettlementLine& line, ReportKind kind)
{
    const bool isUnpaid = line.net && line.net->minor() == 0 && !line.fee && line.gross && line.gross->minor() != 0;
    if (!line.net || line.isNetDerived || line.isFeeAssumed || isUnpaid || line.kind == LineKind::Entry)
        return {};
    return {.numbers = true,
            .dates = kind != ReportKind::Settlement || !line.valueDate.empty() || !line.refs.payout.empty(),
            .words = line.kind != LineKind::Sale || (line.fee && line.fee->minor() != 0)};
}

// A bank statement has a date, a type and an amount too. Only these columns show that a table is a provider's.
bool hasProviderColumns(const CsvColumns& columns)
{
    constexpr std::array kOwnRoles{
        Role::Net,  Role::NetCredit, Role::Operation,   Role::Merchant, Role::Provider,
        Role::Rrn,  Role::Arn,       Role::AuthCode,    Role::Terminal, Role::AcquirerMerchant,
        Role::Card, Role::Payout,    Role::Modification};
    return !columns.fees().empty() || std::ranges::any_of(kOwnRoles, [&](Role role) { return columns.has(role); });
}

LayoutQuestion question(Kind kind, std::string key, const Sighting& sighting, const Reason& what)
{
    return {.kind = kind, .key = std::move(key), .what = reason("at_line", sighting.firstLine, what)};
}

} // namespace

UnmappedColumns::Use UnmappedColumns::useOf(int index) const
{
    if (contains(m_columns.unknown(), index))
        return Use::Unknown;
    // A profile that lists only the failed statuses has said that the others are booked.
    const bool isStatus = contains(m_columns.all(Role::Status), index) && !m_profile.refusedWords.empty();
    return isStatus || contains(m_columns.all(Role::Text), index) ? Use::Text : Use::Remark;
}

void UnmappedColumns::takeHeader(std::int64_t physicalLine)
{
    m_mayBeStatement = m_profile.kind != ReportKind::Statement && !hasProviderColumns(m_columns);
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
                column.use = useOf(index);
            }
        }
    }
}

// Whether the profile lists this value as a status, a type or a direction.
bool UnmappedColumns::takeKnownWord(Column& column, std::string_view value, const SettlementLine& line) const
{
    if (value.size() > kLongestValue)
        return false;
    const std::string word = wordOf(value);
    if (contains(m_profile.bookedWords, word))
        return true;
    const bool isPending = contains(m_profile.pendingWords, word), isFailed = contains(m_profile.refusedWords, word);
    const bool isDebit = contains(m_profile.debitWords, word), isCredit = contains(m_profile.creditWords, word);
    const auto kind = m_profile.kinds.find(word);
    const bool isKind = kind != m_profile.kinds.end();
    const std::int64_t moved = (line.net ? line.net : line.gross).value().minor();
    if (isFailed || (isPending && line.state == MoneyState::Booked)
        || (isKind && line.kind == LineKind::Sale && kind->second != LineKind::Sale))
        column.contrary.add(value, line.physicalLine);
    if ((isDebit && moved > 0) || (isCredit && moved < 0))
        column.otherDirection.add(value, line.physicalLine);
    return isPending || isFailed || isDebit || isCredit || isKind;
}

void UnmappedColumns::takeValue(Column& column, std::string_view value, const SettlementLine& line,
                                const RowProof& proof) const
{
    column.first.add(value, line.physicalLine);
    const bool isKnown = takeKnownWord(column, value, line);
    if (isEvidence(line) && !column.isUnread)
        column.isUnread = column.use == Use::Unknown ? !contains(m_profile.bookedWords, wordOf(value))
                                                     : !isKnown && !contains(m_columns.all(Role::Text), column.index);
    if (column.isAllCurrencies) {
        const auto currency = m_cells.currencyOf(value);
        column.isAllCurrencies = currency.ok();
        if (currency && !(*currency == moneyOf(line).value().currency()))
            column.otherCurrency.add(value, line.physicalLine);
    }
    if (!isKnown && column.use != Use::Text)
        column.content.add(value, line.physicalLine, m_rows, proof);
}

void UnmappedColumns::takeRow(const CsvRecord& record, const SettlementLine& line)
{
    ++m_rows;
    if (line.isFeeAssumed)
        m_difference.add(line.fee.value().decimal(), line.physicalLine);
    const RowProof proof = proofOf(line, m_profile.kind);
    for (const int index : m_columns.respelled())
        if (!proof.numbers && m_respelled.size() < kMostColumns && !isBlank(cellAt(record.cells, index)))
            m_respelled[m_columns.nameAt(index)].add(cellAt(record.cells, index), line.physicalLine);
    for (Column& column : m_watched) {
        const std::string_view value = cellAt(record.cells, column.index);
        column.hasGaps = column.hasGaps || (column.index >= 0 && isBlank(value) && isEvidence(line));
        // In a statement, a dash beside a positive amount may be its sign.
        const bool isSign = value == "-" && line.kind == LineKind::Entry && moneyOf(line).value().minor() > 0
                            && m_profile.sign == SignRule::Signed;
        if (isSign || !isBlank(value))
            takeValue(column, value, line, proof);
    }
}

void UnmappedColumns::askAbout(const Column& column, const RunningBalance& balance, bool hasSigns,
                               std::vector<LayoutQuestion>& questions) const
{
    const std::size_t before = questions.size();
    const std::string name = inQuotes(column.name), key = exactName(column.name) + "\t";
    const auto isOpen = [&](const Sighting& seen) {
        return seen.firstLine > 0 && !balance.covers(seen.firstLine, seen.lastLine);
    };
    // No balance precedes the oldest row, so nothing confirms that row's direction.
    const auto isOpenWord = [&](const Sighting& seen) {
        return isOpen(seen)
               || (!hasSigns && seen.lastLine > 0 && seen.firstLine == seen.lastLine
                   && seen.firstLine == balance.oldestLine());
    };
    const auto contradicts = [&](const Sighting& seen) {
        questions.push_back(question(Kind::Contradiction, key + "contrary " + wordOf(seen.value), seen,
                                     reason("column_contradicts", name, inQuotes(seen.value))));
    };
    if (column.contrary.firstLine > 0)
        contradicts(column.contrary);
    if ((!hasSigns || column.use == Use::Remark) && isOpenWord(column.otherDirection))
        contradicts(column.otherDirection);
    // Beside the row's own currency column, another one is that of the original amount.
    if (column.isAllCurrencies && column.otherCurrency.firstLine > 0 && !m_columns.has(Role::Currency))
        contradicts(column.otherCurrency);
    if (column.isAllCurrencies && (column.otherCurrency.firstLine == 0 || questions.size() > before))
        return;
    if (const Sighting& seen = column.content.number(); isOpen(seen))
        questions.push_back(question(Kind::Unexplained, key + "numbers", seen,
                                     reason("column_has_numbers", name, inQuotes(seen.value))));
    if (const Sighting& seen = column.content.date(); isOpen(seen))
        questions.push_back(
            question(Kind::Unexplained, key + "dates", seen, reason("column_has_dates", name, inQuotes(seen.value))));
    for (const auto& [word, seen] : column.content.words())
        if (isOpenWord(seen))
            questions.push_back(question(Kind::Unexplained, key + "word " + word, seen,
                                         reason("column_has_word", name, inQuotes(seen.value))));
    if (m_mayBeStatement && column.use == Use::Unknown && isOpen(column.first))
        questions.push_back(
            question(Kind::Unexplained, key + "report", column.first, reason("table_may_be_statement", name)));
}

// An unknown column passes only if it has a booked word on every such row: a decline may be the row without a value.
const UnmappedColumns::Column* UnmappedColumns::firstUnread() const
{
    const auto found = std::ranges::find_if(m_watched, [](const Column& column) {
        return column.isUnread || (column.use == Use::Unknown && column.first.firstLine > 0 && column.hasGaps);
    });
    return found == m_watched.end() ? nullptr : &*found;
}

std::string UnmappedColumns::unreadColumn() const
{
    const Column* column = firstUnread();
    return column ? column->name : std::string();
}

std::vector<LayoutQuestion> UnmappedColumns::questions(const RunningBalance& balance, bool hasSigns) const
{
    std::vector<LayoutQuestion> asked;
    for (const auto& [name, seen] : m_respelled)
        if (!balance.covers(seen.firstLine, seen.lastLine))
            asked.push_back(question(Kind::Unexplained, exactName(name) + "\tspelling", seen,
                                     reason("column_respelled", inQuotes(name), inQuotes(seen.value))));
    for (const Column& column : m_watched)
        askAbout(column, balance, hasSigns, asked);
    if (m_difference.firstLine > 0)
        asked.push_back(question(Kind::Difference, "difference", m_difference,
                                 reason("difference_unexplained", m_difference.value)));
    return asked;
}

void UnmappedColumns::conclude(Proof& proof) const
{
    for (const Column& column : m_watched)
        if (column.use == Use::Unknown && (column.first.firstLine > 0 || !column.name.starts_with('#')))
            proof.note(column.headerLine, reason("column_unknown", column.name));
    if (const Column* unread = firstUnread())
        proof.note(unread->headerLine, reason("column_blocks_proof", inQuotes(unread->name)));
}

std::vector<std::string> UnmappedColumns::names() const
{
    std::vector<std::string> out;
    for (const Column& column : m_watched)
        if (column.use == Use::Unknown && (column.first.firstLine > 0 || !column.name.starts_with('#')))
            out.push_back(column.name);
    return out;
}

} // namespace tekil::reconciliation

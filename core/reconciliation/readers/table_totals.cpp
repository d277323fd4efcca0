#include "core/reconciliation/readers/table_totals.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/vocabulary.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostTotals = 1'000;

} // namespace

TableTotals::TableTotals(const Profile& profile, const CsvColumns& columns, TableCells& cells, Proof& proof)
    : m_profile(profile), m_columns(columns), m_cells(cells), m_proof(proof),
      m_dayZone(Zone::fromName(profile.dayZone.empty() ? profile.zone : profile.dayZone).value())
{
}

std::optional<Reason> TableTotals::labelOf(int column) const
{
    for (const auto& [role, label] : {std::pair{Role::Gross, reason("gross")},
                                      {Role::GrossDebit, reason("gross_debits")},
                                      {Role::GrossCredit, reason("gross_credits")},
                                      {Role::Net, reason("net")},
                                      {Role::NetDebit, reason("net_debits")},
                                      {Role::NetCredit, reason("net_credits")}})
        if (m_columns.has(role) && m_columns.all(role).front() == column)
            return label;
    return std::ranges::find(m_columns.fees(), column) != m_columns.fees().end() ? std::optional(reason("fee"))
                                                                                 : std::nullopt;
}

void TableTotals::addRow(std::int64_t physicalLine, const std::vector<CellAmount>& amounts, bool isBooked)
{
    ++m_rows;
    if (isBooked && !amounts.empty())
        m_uncovered.try_emplace(std::string(amounts.front().written.currency().code()), physicalLine);
    for (const CellAmount& cell : amounts) {
        const Key key{std::string(cell.written.currency().code()), cell.column};
        // A debit column's sum has no sign of its own, so its plain sum comes first in a message.
        const bool isPlain = m_profile.sign == SignRule::DebitCredit;
        const std::int64_t first = isPlain ? cell.written.minor() : cell.withSign;
        const std::int64_t second = isPlain ? cell.withSign : cell.written.minor();
        const Sums parts{isBooked ? first : 0, isBooked ? second : 0, first, second};
        for (Sums* sums : {&m_sums[key], &m_sinceTotal[key]})
            for (std::size_t i = 0; i < parts.size(); ++i)
                m_overflow = __builtin_add_overflow((*sums)[i], parts[i], &(*sums)[i]) || m_overflow;
    }
}

Result<void> TableTotals::addPayoutAmount(const CsvRecord& record, const SettlementLine& line)
{
    const int column = m_columns.indexOf(Role::PayoutAmount, record.cells);
    const std::optional<Money>& moved = line.net ? line.net : line.gross;
    if (isBlank(cellAt(record.cells, column)) || !moved || line.kind == LineKind::Payout)
        return {};
    std::int64_t rest = 0;
    const auto declared = m_cells.amount(record, column, moved->currency(), &rest);
    if (!declared)
        return declared.error();
    const std::string key = line.refs.payout + "\n" + std::string(moved->currency().code());
    if (m_payouts.size() >= kMostTotals && !m_payouts.contains(key))
        return failure(ErrorCode::PayloadTooLarge, reason("too_many_payouts"));
    Payout& payout = m_payouts.try_emplace(key, Payout{record.physicalLine, declared->minor(), 0, 0, moved->currency()})
                         .first->second;
    if (payout.declared != declared->minor())
        return m_cells.wrong(column, reason("payout_amount_differs", declared->decimal(), payout.physicalLine));
    m_overflow = __builtin_add_overflow(payout.moved, moved->minor(), &payout.moved) || m_overflow;
    payout.remainder += line.netRemainder;
    return {};
}

// The figures that the profile's control rule locates.
Result<void> TableTotals::takeNamedFields(const CsvRecord& record, const ControlRule& rule, std::set<int>& used)
{
    using Field = ControlRule::Field;
    const auto columnOf = [&](Field field) {
        const ControlRule::Place& place = rule.fields[static_cast<std::size_t>(field)];
        const int column = place.column.empty() ? place.index : m_columns.indexOf(place.column);
        if (!isBlank(cellAt(record.cells, column)))
            used.insert(column);
        return used.contains(column) ? column : -1;
    };
    DeclaredTotals totals;
    totals.physicalLine = record.physicalLine;
    totals.currency = m_cells.fileCurrency();
    // PayPal's transaction detail report has only a count where its settlement report has a currency and sums.
    const int currencyColumn = rule.fields[static_cast<std::size_t>(Field::Currency)].index;
    if (!m_profile.headerRecord.empty() && readCount(cellAt(record.cells, currencyColumn))
        && isBlank(cellAt(record.cells, currencyColumn + 1)))
        return {};
    if (const int column = columnOf(Field::Currency); column >= 0) {
        const auto currency = m_cells.currencyOf(cellAt(record.cells, column));
        if (!currency)
            return currency.error();
        totals.currency = *currency;
    }
    if (const int column = columnOf(Field::Period); column >= 0) {
        const auto period = readPeriod(cellAt(record.cells, column), m_profile.dates, m_dayZone,
                                       m_profile.cutOffMinute);
        if (!period)
            return period.error();
        m_proof.covers(record.physicalLine, *period, m_profile.kind == ReportKind::Transactions);
    }
    if (const int column = columnOf(Field::Count); column >= 0) {
        totals.count = readCount(cellAt(record.cells, column));
        if (!totals.count)
            return failure(ErrorCode::RequestInvalid, reason("count_invalid", inQuotes(cellAt(record.cells, column))));
    }
    for (const auto& [field, target] : {std::pair{Field::Gross, &totals.gross},
                                        {Field::GrossCredit, &totals.grossCredit},
                                        {Field::GrossDebit, &totals.grossDebit},
                                        {Field::Fee, &totals.fee},
                                        {Field::FeeCredit, &totals.feeCredit},
                                        {Field::FeeDebit, &totals.feeDebit},
                                        {Field::Net, &totals.net}}) {
        const int column = columnOf(field);
        if (column < 0)
            continue;
        if (!totals.currency)
            return failure(ErrorCode::CurrencyInvalid, reason("currency_missing"));
        // The cells of a record with its own type have no column names.
        const auto amount = m_profile.headerRecord.empty() || m_profile.typedCells
                                ? m_cells.amount(record, column, *totals.currency)
                                : readMoney(cellAt(record.cells, column), m_profile.number, *totals.currency);
        if (!amount)
            return amount.error();
        *target = amount->minor();
    }
    if (!used.empty()) {
        m_hasNamedTotal = true;
        m_proof.declare(totals);
    }
    return {};
}

// None where the rows have several currencies and the total names none.
std::optional<Currency> TableTotals::currencyOfTotal(const CsvRecord& record) const
{
    if (const auto own = m_cells.currencyOf(m_columns.of(Role::Currency, record.cells)))
        return *own;
    for (const std::string& cell : record.cells)
        if (const auto named = currencyInText(cell))
            return named;
    const auto& sums = m_sinceTotal.empty() ? m_sums : m_sinceTotal;
    if (sums.empty())
        return m_cells.fileCurrency();
    if (sums.begin()->first.first != sums.rbegin()->first.first)
        return std::nullopt;
    return Currency::fromCode(sums.begin()->first.first).value();
}

// A total is of the rows above it, or of those since the last total; in the end, of the whole file.
bool TableTotals::compare(const Total& total, bool isFinal)
{
    const Currency currency = total.declared.currency();
    const Key key{std::string(currency.code()), total.column};
    const std::int64_t declared = total.declared.minor(), rounding = m_profile.roundingMinor * m_rows;
    const auto sumsIn = [&](const std::map<Key, Sums>& sums) { return sums.contains(key) ? sums.at(key) : Sums{}; };
    const Sums whole = sumsIn(m_sums), part = isFinal || total.isGrand ? whole : sumsIn(m_sinceTotal);
    std::optional<std::int64_t> agreed;
    for (const Sums& sums : {whole, part})
        for (const std::int64_t sum : sums)
            if (std::int64_t off = 0; !__builtin_sub_overflow(declared, sum, &off) && off >= -rounding
                                      && off <= rounding && agreed != declared)
                agreed = sum;
    if (!agreed && !isFinal)
        return false;
    const Reason label = labelOf(total.column).value_or(reason("total"));
    Reason what = reason("sum_in", label, key.first);
    if (!agreed)
        what = reasonOf(m_cells.wrong(total.column, reason("total_of", what)));
    m_proof.checkMinor(total.physicalLine, what, declared, agreed.value_or(whole.front()), currency.exponent(),
                       rounding);
    if (label.code != "fee")
        m_uncovered.erase(key.first);
    return true;
}

// The figures under the amount columns.
Result<void> TableTotals::takeColumns(const CsvRecord& record, std::set<int>& used)
{
    const auto label = totalLabelIn(record);
    if (label == TotalLabel::Partial)
        return {};
    const auto currency = currencyOfTotal(record);
    for (int column = 0; currency && column < static_cast<int>(record.cells.size()); ++column) {
        if (used.contains(column) || !labelOf(column) || !hasDigit(cellAt(record.cells, column)))
            continue;
        std::int64_t rest = 0;
        const auto amount = m_cells.amount(record, column, *currency, &rest);
        if (!amount)
            return amount.error();
        used.insert(column);
        m_hasColumnTotal = true;
        if (const Total total{record.physicalLine, column, *amount, label == TotalLabel::Grand};
            !compare(total, m_open.size() >= kMostTotals))
            m_open.push_back(total);
    }
    if (currency)
        std::erase_if(m_sinceTotal, [&](const auto& sums) { return sums.first.first == currency->code(); });
    return {};
}

void TableTotals::takeTotal(const CsvRecord& record, const ControlRule& rule)
{
    std::set<int> used;
    auto read = takeNamedFields(record, rule, used);
    // The cells of a record with its own type do not stand under the header.
    const bool isUnderHeader = m_profile.headerRecord.empty();
    if (read && isUnderHeader)
        read = takeColumns(record, used);
    if (!read)
        return m_proof.contradict(record.physicalLine, reason("total_unreadable", read.error()));
    for (int column = 0; column < static_cast<int>(record.cells.size()); ++column) {
        const std::string_view cell = cellAt(record.cells, column);
        const bool isDay = column == m_columns.indexOf(Role::BookingDate, record.cells)
                           || column == m_columns.indexOf(Role::EventAt, record.cells);
        if (used.contains(column) || !hasDigit(cell) || (isDay && isUnderHeader && m_cells.hasDate(record)))
            continue;
        if (!isUnderHeader)
            return m_proof.unchecked(record.physicalLine,
                                     used.empty() ? reason("record_figures", inQuotes(cellAt(record.cells, 0)))
                                                  : reason("other_record_figures", inQuotes(cellAt(record.cells, 0))));
        m_proof.unchecked(record.physicalLine,
                          reason("total_cell", inQuotes(cell), inQuotes(m_columns.nameAt(column))));
    }
}

std::optional<TotalLabel> TableTotals::totalLabelIn(const CsvRecord& record) const
{
    const auto isDate = [&](Role role) {
        const std::string_view cell = m_columns.of(role, record.cells);
        return hasDigit(cell.substr(0, 1)) || (hasDigit(cell) && !totalLabelOf(cell, false));
    };
    const bool hasType = m_profile.kinds.contains(wordOf(m_columns.of(Role::Type, record.cells)));
    const bool isDated = isDate(Role::EventAt) || isDate(Role::BookingDate) || isDate(Role::ValueDate);
    if (isDated && (hasType || !isBlank(m_columns.of(Role::Balance, record.cells))))
        return std::nullopt;
    for (const std::string& cell : record.cells)
        if (const auto label = totalLabelOf(trimmed(cell), isDated))
            return hasType ? TotalLabel::Partial : label;
    return std::nullopt;
}

bool TableTotals::isTotal(const CsvRecord& record) const
{
    // Without a column of dates, nothing shows that such a row is no transaction.
    if (!m_cells.isDated() || m_profile.asReleased)
        return false;
    if (totalLabelIn(record))
        return true;
    if (m_rows == 0)
        return false;
    for (int column = 0; column < static_cast<int>(record.cells.size()); ++column) {
        if (isBlank(cellAt(record.cells, column)) || column == m_columns.indexOf(Role::Currency, record.cells))
            continue;
        if (!labelOf(column))
            return false;
    }
    return hasAmount(record);
}

bool TableTotals::hasAmount(const CsvRecord& record) const
{
    for (int column = 0; column < static_cast<int>(record.cells.size()); ++column)
        if (labelOf(column) && !isBlank(cellAt(record.cells, column)))
            return true;
    return false;
}

bool TableTotals::hasFigures(const CsvRecord& record) const
{
    const auto filled = std::ranges::count_if(record.cells, isFilled);
    return filled > 2 || !record.wrong.empty() || hasAmount(record) || m_cells.hasDate(record)
           || std::ranges::any_of(record.cells,
                                  [](const std::string& cell) { return currencyInText(cell).has_value(); });
}

void TableTotals::conclude()
{
    for (const Total& total : m_open)
        compare(total, true);
    if (m_hasColumnTotal && !m_hasNamedTotal)
        for (const auto& [code, physicalLine] : m_uncovered)
            m_proof.uncovered(physicalLine, reason("rows_without_total", code));
    for (const auto& [key, payout] : m_payouts) {
        std::int64_t moved = 0;
        m_overflow = __builtin_add_overflow(payout.moved, roundedRemainder(payout.remainder), &moved) || m_overflow;
        m_proof.checkMinor(payout.physicalLine, reason("payout_total", key.substr(0, key.find('\n'))), payout.declared,
                           moved, payout.currency.exponent(), m_profile.roundingMinor);
    }
    if (m_overflow)
        m_proof.contradict(0, reason("sum_overflow"));
}

} // namespace tekil::reconciliation

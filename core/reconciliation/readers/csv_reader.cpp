// CSV by a profile: sorts each record into title, header, control record or line.
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/csv_mapping.h"
#include "core/reconciliation/readers/entry_columns.h"
#include "core/reconciliation/readers/header_search.h"
#include "core/reconciliation/readers/reader.h"
#include "core/reconciliation/readers/running_balance.h"
#include "core/reconciliation/readers/table_totals.h"
#include "core/reconciliation/readers/title_rows.h"
#include "core/reconciliation/readers/unmapped_columns.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

// The date that a row is sorted by, as written.
std::string_view dayOf(const CsvColumns& columns, const CsvRecord& record)
{
    for (const Role role : {Role::BookingDate, Role::EventAt, Role::ValueDate})
        if (const std::string_view text = columns.of(role, record.cells); !text.empty())
            return text.substr(0, text.find_first_of(" T"));
    return {};
}

// A table whose separator and header are known.
class Table {
public:
    Table(const Profile& profile, const HeaderSearch& header, LineSink& sink, Proof& proof)
        : m_profile(profile), m_sink(sink), m_proof(proof),
          m_records(header.separator(), profile.quotes || profile.typedCells), m_columns(header.columns()),
          m_cells(profile, m_columns, header.separator()), m_mapping(profile, m_columns, m_cells),
          m_totals(profile, m_columns, m_cells, proof), m_unmapped(profile, m_columns, m_cells),
          m_titles(profile, m_columns, m_cells, proof), m_entries(m_columns), m_headerLine(header.headerLine())
    {
    }

    Result<void> take(const TextLine& line);
    Result<void> finish();
    TableFacts facts() const
    {
        const std::string unread = m_titles.mayStateDecline() ? "title_row" : m_unmapped.unreadColumn();
        return {m_unmapped.names(), unread, m_failedPayouts, m_unmapped.questions(balance(), hasSigns()),
                m_cells.needsMonthFirst()};
    }

private:
    Result<void> takeRecord(const CsvRecord& record);
    Result<void> takeHeader(const CsvRecord& record);
    void takeTitle(const CsvRecord& record);
    void takeBodyRecord(const CsvRecord& record);
    void takeLine(const CsvRecord& record);
    Result<void> accept(const CsvRecord& record, SettlementLine& line);
    bool matches(const ControlRule& rule, const CsvRecord& record);
    void takeControl(const CsvRecord& record, const ControlRule& rule);
    void takeBalance(const CsvRecord& record);
    Result<std::optional<Money>> balanceOf(const CsvRecord& record);
    bool isRemark(const CsvRecord& record) const;
    bool isBareBalance(const CsvRecord& record) const;
    bool isLabelledBalance(const CsvRecord& record);
    bool movesNoMoney(const CsvRecord& record);
    void skip(const CsvRecord& record, std::string why)
    {
        m_sink.skipped({record.number, record.physicalLine, std::move(why)});
    }
    void reject(const CsvRecord& record, Reason why)
    {
        if (m_totals.hasFigures(record))
            m_proof.lost();
        else
            m_titles.takeWording(record); // it may be a heading of one word
        m_sink.rejected({record.number, record.physicalLine, record.raw, std::move(why)});
    }
    const RunningBalance& balance() const
    {
        return !m_balance.holds() && m_balanceWithPending.holds() ? m_balanceWithPending : m_balance;
    }
    bool hasSigns() const
    {
        return m_profile.sign == SignRule::DebitCredit || m_profile.sign == SignRule::Letter
               || (m_profile.sign == SignRule::Signed && m_hasDebit);
    }
    bool isRecordTyped() const { return !m_profile.headerRecord.empty(); }

    const Profile& m_profile;
    LineSink& m_sink;
    Proof& m_proof;
    CsvRecords m_records;
    CsvColumns m_columns;
    TableCells m_cells;
    CsvMapping m_mapping;
    TableTotals m_totals;
    UnmappedColumns m_unmapped;
    TitleRows m_titles;
    EntryColumns m_entries;
    std::vector<FailedPayout> m_failedPayouts;
    RunningBalance m_balance, m_balanceWithPending; // some banks count pending rows, and some do not
    std::int64_t m_headerLine, m_last = 0;
    bool m_hasEnd = false, m_hasDebit = false;
};

Result<void> Table::take(const TextLine& line)
{
    m_last = line.number;
    const auto whole = m_records.add(line);
    if (!whole)
        return whole.error();
    return *whole ? takeRecord(m_records.record()) : Result<void>();
}

Result<void> Table::takeRecord(const CsvRecord& record)
{
    if (std::ranges::none_of(record.cells, isFilled)) {
        skip(record, "it is empty");
        return {};
    }
    // In a file with record types, each section has a header of its own.
    if (record.physicalLine == m_headerLine
        || (isRecordTyped() && record.physicalLine > m_headerLine
            && folded(cellAt(record.cells, 0)) == folded(m_profile.headerRecord)))
        return takeHeader(record);
    const auto control = std::ranges::find_if(m_profile.controls,
                                              [&](const ControlRule& rule) { return matches(rule, record); });
    const bool isTitle = record.physicalLine < m_headerLine;
    if (control != m_profile.controls.end() && (isRecordTyped() || !isTitle))
        takeControl(record, *control);
    else if (isTitle)
        takeTitle(record);
    else
        takeBodyRecord(record);
    return {};
}

Result<void> Table::takeHeader(const CsvRecord& record)
{
    if (!record.wrong.empty() || !m_columns.fits(m_profile, record.cells))
        return refusedAt(record.physicalLine,
                         reason("header_incomplete", namesOf(m_profile, m_columns.missing(m_profile))));
    m_unmapped.takeHeader(record.physicalLine);
    m_entries.takeHeader();
    if (m_profile.typedCells)
        m_titles.takeSheetName(record.physicalLine, m_profile.sheet);
    skip(record, "it is the header");
    return {};
}

void Table::takeTitle(const CsvRecord& record)
{
    // A part of a file may begin in the middle of a page.
    const bool isRow = isRecordTyped() ? folded(cellAt(record.cells, 0)) == folded(m_profile.bodyRecord)
                                       : record.cells.size() == m_columns.width() && m_cells.hasDate(record)
                                             && m_mapping.map(record).line;
    if (isRow)
        return reject(record, reason("row_before_header"));
    m_titles.take(record);
    m_entries.takeTitle(record);
    skip(record, "it stands before the header");
}

// A sentence without figures, or a label and its value. A single word may be the start of a row that was cut.
bool Table::isRemark(const CsvRecord& record) const
{
    const auto filled = std::ranges::count_if(record.cells, isFilled);
    const std::string_view text = trimmed(*std::ranges::find_if(record.cells, isFilled));
    if (filled > 2 || m_profile.kinds.contains(wordOf(text)))
        return false;
    if (filled == 1 && !hasDigit(text))
        return text.find(' ') != std::string_view::npos;
    const std::size_t colon = text.find(':');
    const bool isLabel = !hasDigit(text.substr(0, colon)) && (colon != std::string_view::npos || namesTotal(text));
    return isLabel && m_cells.isDated() && !m_cells.hasDate(record) && !m_totals.hasAmount(record)
           && isBlank(m_columns.of(Role::Balance, record.cells));
}

void Table::takeBodyRecord(const CsvRecord& record)
{
    if (m_columns.isHeader(record.cells))
        return skip(record, "it is the header again");
    if (isRecordTyped()) {
        if (folded(cellAt(record.cells, 0)) != folded(m_profile.bodyRecord))
            return reject(record, reason("record_type_unknown", inQuotes(cellAt(record.cells, 0))));
        return takeLine(record);
    }
    if (!record.wrong.empty())
        return reject(record, record.wrong);
    if (m_totals.isTotal(record))
        return takeControl(record,
                           ControlRule{.act = ControlRule::Act::Total, .equals = {}, .prefix = {}, .fields = {}});
    if (isRemark(record)) {
        m_titles.take(record);
        return skip(record, "it is a remark");
    }
    if (isBareBalance(record) || isLabelledBalance(record))
        return takeBalance(record);
    takeLine(record);
}

bool Table::matches(const ControlRule& rule, const CsvRecord& record)
{
    const auto isEqual = [&](std::string_view cell) {
        return std::ranges::find(rule.equals, wordOf(cell)) != rule.equals.end();
    };
    if (rule.act == ControlRule::Act::Balance && rule.cell < 0) {
        if (std::ranges::none_of(record.cells,
                                 [&](const std::string& cell) { return !hasDigit(cell) && isEqual(cell); }))
            return false;
        return movesNoMoney(record);
    }
    const std::string_view cell = rule.cell < 0 ? std::string_view(*std::ranges::find_if(record.cells, isFilled))
                                                : cellAt(record.cells, rule.cell);
    if (isEqual(cell))
        return true;
    // A description may begin like a label, but then its row has a date.
    return !rule.prefix.empty() && folded(cell).starts_with(rule.prefix)
           && (rule.cell >= 0 || m_profile.asReleased || !m_cells.hasDate(record));
}

void Table::takeControl(const CsvRecord& record, const ControlRule& rule)
{
    m_hasEnd = m_hasEnd || rule.ends || rule.act == ControlRule::Act::End;
    switch (rule.act) {
    case ControlRule::Act::Total: m_totals.takeTotal(record, rule); return skip(record, "it is a total");
    case ControlRule::Act::Balance: return takeBalance(record);
    case ControlRule::Act::End: return skip(record, "it is the end of the file");
    case ControlRule::Act::Skip: break;
    }
    // Such as "Sayfa toplamı".
    if (!isRecordTyped() && namesTotal(*std::ranges::find_if(record.cells, isFilled)))
        m_proof.unchecked(record.physicalLine, reasonOf(inQuotes(*std::ranges::find_if(record.cells, isFilled))));
    skip(record, "it is a control record");
}

Result<std::optional<Money>> Table::balanceOf(const CsvRecord& record)
{
    const int column = m_columns.indexOf(Role::Balance, record.cells);
    if (isBlank(cellAt(record.cells, column)))
        return std::optional<Money>();
    const auto currency = m_cells.currency(record);
    const auto balance = currency ? m_cells.amount(record, column, *currency) : currency.error();
    if (!balance)
        return balance.error();
    return std::optional(*balance);
}

// A balance without an amount. The balances around it show whether an amount is missing.
bool Table::isBareBalance(const CsvRecord& record) const
{
    return !isBlank(m_columns.of(Role::Balance, record.cells))
           && std::ranges::all_of(std::array{Role::Gross, Role::GrossDebit, Role::GrossCredit, Role::Net},
                                  [&](Role role) { return isBlank(m_columns.of(role, record.cells)); });
}

// A row with an amount and another balance is a transfer that only has a balance's description.
bool Table::movesNoMoney(const CsvRecord& record)
{
    const auto amount = m_mapping.amountOf(record);
    const auto balance = balanceOf(record);
    return !amount || amount->minor() == 0 || !balance || !*balance || **balance == *amount;
}

// An opening or closing balance in a statement's amount column.
bool Table::isLabelledBalance(const CsvRecord& record)
{
    if (m_profile.kind != ReportKind::Statement || m_profile.asReleased)
        return false;
    const bool hasBalance = !isBlank(m_columns.of(Role::Balance, record.cells));
    const bool isLabelled = std::ranges::any_of(record.cells, [&](const std::string& cell) {
        return cell.size() > 4 && !hasDigit(cell.substr(0, 1))
               && (isBalanceLabel(cell) || (hasBalance && mentionsCarryOver(cell)));
    });
    return isLabelled && movesNoMoney(record);
}

void Table::takeBalance(const CsvRecord& record)
{
    const auto balance = balanceOf(record);
    if (!balance)
        return reject(record, reasonOf(balance.error()));
    const auto amount = *balance ? **balance : m_mapping.amountOf(record);
    if (amount) {
        m_balance.add(record.physicalLine, dayOf(m_columns, record), 0, *amount);
        m_balanceWithPending.add(record.physicalLine, dayOf(m_columns, record), 0, *amount);
    } else {
        m_proof.unchecked(record.physicalLine, reason("balance_outside_columns"));
    }
    skip(record, "it is a balance");
}

Result<void> Table::accept(const CsvRecord& record, SettlementLine& line)
{
    const auto balance = balanceOf(record);
    if (!balance)
        return balance.error();
    if (auto added = m_totals.addPayoutAmount(record, line); !added)
        return added;
    const std::int64_t amount = moneyOf(line).value().minor();
    const std::string_view day = dayOf(m_columns, record);
    if (line.state == MoneyState::Booked)
        m_balance.add(record.physicalLine, day, amount, *balance);
    m_balanceWithPending.add(record.physicalLine, day, amount, *balance);
    m_hasDebit = m_hasDebit || amount < 0;
    m_unmapped.takeRow(record, line);
    if (line.kind == LineKind::Entry) {
        m_entries.mark(record, line);
        if (const std::optional<Money>& after = *balance)
            line.marks.balance = after->minor();
    }
    if (line.kind == LineKind::Sale && !m_profile.oneOf.empty()
        && std::ranges::none_of(m_profile.oneOf, [&](Role role) { return m_columns.has(role); }))
        m_proof.refuse(m_headerLine, reason("reference_column_missing", namesOf(m_profile, m_profile.oneOf)));
    return {};
}

void Table::takeLine(const CsvRecord& record)
{
    if (!record.wrong.empty())
        return reject(record, record.wrong);
    const std::size_t width = m_columns.width();
    const bool isWider = record.cells.size() > width
                         && std::any_of(record.cells.begin() + static_cast<std::ptrdiff_t>(width), record.cells.end(),
                                        isFilled);
    const bool mayBeShort = m_profile.paddedCells || m_profile.typedCells;
    if (isWider || (!mayBeShort && record.cells.size() < m_columns.namedWidth()))
        return reject(record, reason("row_width", record.cells.size(), width));
    if (m_hasEnd && m_profile.needsEnd)
        m_proof.contradict(record.physicalLine, reason("row_after_end"));
    CsvMapping::Outcome outcome = m_mapping.map(record);
    if (!outcome.rejected.empty())
        return reject(record, outcome.rejected);
    if (outcome.line)
        if (const auto accepted = accept(record, *outcome.line); !accepted)
            return reject(record, reasonOf(accepted.error()));
    if (outcome.hasAmounts)
        m_totals.addRow(record.physicalLine, m_mapping.amounts(),
                        outcome.line && outcome.line->state == MoneyState::Booked);
    if (!outcome.line) {
        if (outcome.failedPayout)
            m_failedPayouts.push_back(*std::move(outcome.failedPayout));
        m_proof.failedRow();
        return skip(record, outcome.skipped);
    }
    m_proof.add(*outcome.line);
    m_sink.line(std::move(*outcome.line));
}

Result<void> Table::finish()
{
    if (auto finished = m_records.finish(); !finished)
        return finished;
    m_titles.conclude(hasSigns() || balance().holds());
    m_unmapped.conclude(m_proof);
    m_cells.conclude(m_proof);
    balance().conclude(m_proof);
    m_totals.conclude();
    if (m_profile.needsEnd && !m_hasEnd)
        m_proof.partial(m_last, reason("no_end_record"));
    else if (m_hasEnd)
        m_proof.ended();
    m_proof.conclude(m_profile.payoutsBalance);
    return {};
}

// Holds the first lines back until the header shows the separator.
class CsvReader : public Reader {
public:
    CsvReader(const Profile& profile, LineSink& sink, Proof& proof)
        : m_profile(profile), m_sink(sink), m_proof(proof), m_search(profile),
          m_lines(profile.charsets, [this](const TextLine& line) { return take(line); })
    {
    }

    Result<void> read(std::string_view bytes) override { return m_lines.read(bytes); }
    Result<void> finish() override
    {
        if (auto finished = m_lines.finish(); !finished)
            return finished;
        return m_table ? m_table->finish() : noHeader();
    }
    std::string charset() const override { return std::string(nameOf(m_lines.charset())); }
    std::string dialect() const override { return charset(); }
    char separator() const override { return m_search.separator(); }
    TableFacts tableFacts() const override { return m_table ? m_table->facts() : TableFacts(); }

private:
    Result<void> take(const TextLine& line);
    Error noHeader() const
    {
        return refusedAt(
            std::max<std::int64_t>(m_search.headerLine(), 1),
            reason("header_not_found", m_profile.name, namesOf(m_profile, m_search.columns().missing(m_profile))));
    }

    const Profile& m_profile;
    LineSink& m_sink;
    Proof& m_proof;
    HeaderSearch m_search;
    TextLines m_lines;
    std::vector<std::pair<TextLine, std::string>> m_held; // each with its bytes
    std::optional<Table> m_table;
};

Result<void> CsvReader::take(const TextLine& line)
{
    if (m_table)
        return m_table->take(line);
    m_held.emplace_back(line, line.raw);
    switch (m_search.add(line)) {
    case HeaderSearch::State::Searching: return {};
    case HeaderSearch::State::Failed: return noHeader();
    case HeaderSearch::State::Found: break;
    }
    Table& table = m_table.emplace(m_profile, m_search, m_sink, m_proof);
    for (auto& [held, raw] : std::exchange(m_held, {})) {
        held.raw = raw;
        if (auto taken = table.take(held); !taken)
            return taken;
    }
    return {};
}

} // namespace

std::unique_ptr<Reader> makeCsvReader(const Profile& profile, LineSink& sink, Proof& proof)
{
    return std::make_unique<CsvReader>(profile, sink, proof);
}

} // namespace tekil::reconciliation

// CSV by a profile: preamble, header, lines, control records, running balance.
#include "core/reconciliation/folded_text.h"
#include "core/reconciliation/readers/csv_mapping.h"
#include "core/reconciliation/readers/reader.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostTotals = 1'000;

// Opening + amount = balance from each line to the next, in the file's order or against it.
class RunningBalance {
public:
    void add(const SettlementLine& line, const Money& amount, const Money& balance)
    {
        std::int64_t expected = 0;
        if (m_count > 0) {
            m_mixed = m_mixed || !(balance.currency() == m_balance->currency());
            if (__builtin_add_overflow(m_balance->minor(), amount.minor(), &expected) || expected != balance.minor())
                breakAt(m_downAt, line.physicalLine);
            if (__builtin_sub_overflow(m_balance->minor(), m_amount->minor(), &expected) || expected != balance.minor())
                breakAt(m_upAt, line.physicalLine);
        }
        ++m_count;
        m_balance = balance;
        m_amount = amount;
    }

    void conclude(Proof& proof) const
    {
        if (m_count < 2)
            return;
        if (m_mixed)
            return proof.contradict(0, "one running balance of two currencies");
        const std::int64_t broken = m_downAt == 0 || m_upAt == 0 ? 0 : std::max(m_downAt, m_upAt);
        proof.check(Finding{.physicalLine = broken,
                            .what = "running balance",
                            .declared = std::to_string(m_count) + " lines",
                            .computed = broken == 0 ? "each follows from its neighbour" : "broken here",
                            .holds = broken == 0});
    }

private:
    static void breakAt(std::int64_t& at, std::int64_t line)
    {
        if (at == 0)
            at = line;
    }

    std::int64_t m_count = 0, m_downAt = 0, m_upAt = 0;
    std::optional<Money> m_balance, m_amount;
    bool m_mixed = false;
};

class CsvReader : public Reader {
public:
    CsvReader(const Profile& profile, LineSink& sink, Proof& proof)
        : m_profile(profile), m_sink(sink), m_proof(proof), m_records(profile.separator, profile.quotes),
          m_mapping(profile, m_columns),
          m_dayZone(Zone::fromName(profile.dayZone.empty() ? profile.zone : profile.dayZone).value()),
          m_lines(profile.charsets, [this](const TextLine& line) { return take(line); })
    {
    }

    Result<void> read(std::string_view bytes) override { return m_lines.read(bytes); }
    Result<void> finish() override;
    std::string charset() const override { return std::string(nameOf(m_lines.charset())); }
    std::string dialect() const override { return charset(); }
    char separator() const override { return m_profile.separator; }

private:
    Result<void> take(const TextLine& line);
    Result<void> takeRecord(const CsvRecord& record);
    Result<void> takeHeader(const CsvRecord& record);
    void takeLine(const CsvRecord& record);
    const ControlRule* controlOf(const CsvRecord& record) const;
    void takeControl(const CsvRecord& record, const ControlRule& rule);
    Result<void> readTotals(const CsvRecord& record, const ControlRule& rule);
    Result<void> checkPayoutAmount(const CsvRecord& record, const SettlementLine& line);
    Result<void> checkArithmetic(const SettlementLine& line);
    void skip(const CsvRecord& record, std::string why)
    {
        m_sink.skipped({record.number, record.physicalLine, std::move(why)});
    }
    void reject(const CsvRecord& record, std::string why)
    {
        m_sink.rejected({record.number, record.physicalLine, record.raw, std::move(why)});
    }
    bool isRecordTyped() const { return !m_profile.headerRecord.empty(); }

    const Profile& m_profile;
    LineSink& m_sink;
    Proof& m_proof;
    CsvRecords m_records;
    CsvColumns m_columns;
    CsvMapping m_mapping;
    Zone m_dayZone;
    TextLines m_lines;
    RunningBalance m_balance;
    struct Payout {
        std::int64_t physicalLine = 0, declared = 0, moved = 0;
        Currency currency;
    };
    std::map<std::string, Payout> m_payouts;
    bool m_hasHeader = false, m_hasEnd = false;
    std::int64_t m_last = 0;
    std::string m_missing;
};

Result<void> CsvReader::take(const TextLine& line)
{
    m_last = line.number;
    const auto whole = m_records.add(line);
    if (!whole)
        return whole.error();
    if (!*whole)
        return {};
    return takeRecord(m_records.record());
}

Result<void> CsvReader::takeRecord(const CsvRecord& record)
{
    const bool blank = std::all_of(record.cells.begin(), record.cells.end(),
                                   [](const std::string& cell) { return trimmed(cell).empty(); });
    if (blank) {
        skip(record, "it is empty");
        return {};
    }
    const ControlRule* control = controlOf(record);
    if (isRecordTyped() && control) {
        takeControl(record, *control);
        return {};
    }
    if (isRecordTyped() && folded(cellAt(record.cells, 0)) == folded(m_profile.headerRecord))
        m_hasHeader = false; // each section has a header of its own
    if (!m_hasHeader)
        return takeHeader(record);
    if (control) {
        takeControl(record, *control);
        return {};
    }
    if (m_columns.isHeader(record.cells)) {
        skip(record, "it is the header again");
        return {};
    }
    if (isRecordTyped() && folded(cellAt(record.cells, 0)) != folded(m_profile.bodyRecord)) {
        reject(record, "\"" + std::string(cellAt(record.cells, 0)) + "\" is no type of record of this profile");
        return {};
    }
    takeLine(record);
    return {};
}

Result<void> CsvReader::takeHeader(const CsvRecord& record)
{
    if (record.wrong.empty() && m_columns.fits(m_profile, record.cells)) {
        m_hasHeader = true;
        skip(record, "it is the header");
        return {};
    }
    const std::string missing = m_columns.missing(m_profile);
    // The line that comes nearest to a header tells what is missing.
    if (m_missing.empty() || missing.size() < m_missing.size())
        m_missing = missing;
    const int most = m_profile.preamble + 1;
    if (record.number >= most || isRecordTyped())
        return refusedAt(record.physicalLine,
                         "no header of the profile " + m_profile.name + " is here or before it; missing: " + m_missing);
    skip(record, "it stands before the header");
    return {};
}

const ControlRule* CsvReader::controlOf(const CsvRecord& record) const
{
    const auto first = std::find_if(record.cells.begin(), record.cells.end(),
                                    [](const std::string& cell) { return !trimmed(cell).empty(); });
    for (const ControlRule& rule : m_profile.controls) {
        const std::string word = rule.cell < 0 ? folded(*first) : folded(cellAt(record.cells, rule.cell));
        if (std::find(rule.equals.begin(), rule.equals.end(), word) != rule.equals.end()
            || (!rule.prefix.empty() && word.starts_with(rule.prefix)))
            return &rule;
    }
    return nullptr;
}

Result<void> CsvReader::readTotals(const CsvRecord& record, const ControlRule& rule)
{
    using Field = ControlRule::Field;
    const auto cellOf = [&](Field field) {
        const ControlRule::Place& place = rule.fields[static_cast<std::size_t>(field)];
        return cellAt(record.cells, place.column.empty() ? place.index : m_columns.indexOf(place.column));
    };
    DeclaredTotals totals;
    totals.physicalLine = record.physicalLine;
    if (const std::string_view code = cellOf(Field::Currency); !code.empty()) {
        const auto currency = m_mapping.currencyOf(code);
        if (!currency)
            return currency.error();
        totals.currency = *currency;
    } else if (m_profile.currency) {
        totals.currency = m_profile.currency;
    }
    if (const std::string_view covered = cellOf(Field::Period); !covered.empty()) {
        const auto period = readPeriod(covered, m_profile.dates, m_dayZone, m_profile.cutOffMinute);
        if (!period)
            return period.error();
        m_proof.covers(record.physicalLine, *period, m_profile.kind == ReportKind::Transactions);
    }
    if (const std::string_view count = cellOf(Field::Count); !count.empty()) {
        totals.count = readCount(count);
        if (!totals.count)
            return Error{ErrorCode::RequestInvalid, "\"" + std::string(count) + "\" is no count"};
    }
    for (const auto& [field, target] : {std::pair{Field::Gross, &totals.gross},
                                        {Field::GrossCredit, &totals.grossCredit},
                                        {Field::GrossDebit, &totals.grossDebit},
                                        {Field::Fee, &totals.fee},
                                        {Field::FeeCredit, &totals.feeCredit},
                                        {Field::FeeDebit, &totals.feeDebit},
                                        {Field::Net, &totals.net}}) {
        const std::string_view text = cellOf(field);
        if (text.empty())
            continue;
        if (!totals.currency)
            return Error{ErrorCode::CurrencyInvalid, "a total without a currency"};
        const auto amount = readMoney(text, m_profile.number, *totals.currency);
        if (!amount)
            return amount.error();
        *target = amount->minor();
    }
    m_proof.declare(totals);
    return {};
}

void CsvReader::takeControl(const CsvRecord& record, const ControlRule& rule)
{
    m_hasEnd = m_hasEnd || rule.ends || rule.act == ControlRule::Act::End;
    if (rule.act == ControlRule::Act::Total)
        if (const auto read = readTotals(record, rule); !read)
            m_proof.contradict(record.physicalLine, "a total that cannot be read: " + read.error().detail);
    skip(record, rule.act == ControlRule::Act::Total ? "it is a total"
                 : rule.act == ControlRule::Act::End ? "it is the end of the file"
                                                     : "it is a control record");
}

// Gross less fee is net, wherever a line tells all three in one currency.
Result<void> CsvReader::checkArithmetic(const SettlementLine& line)
{
    if (!line.gross || !line.fee || !line.net || !(line.gross->currency() == line.net->currency())
        || !(line.fee->currency() == line.net->currency()))
        return {};
    const auto net = line.gross->minus(*line.fee);
    if (!net)
        return net.error();
    const auto off = net->minus(*line.net);
    if (!off)
        return off.error();
    if (off->minor() < -m_profile.roundingMinor || off->minor() > m_profile.roundingMinor)
        return Error{ErrorCode::AmountInvalid, "gross " + line.gross->decimal() + " less fee " + line.fee->decimal()
                                                   + " is not net " + line.net->decimal()};
    return {};
}

// A payout's amount that each of its lines repeats.
Result<void> CsvReader::checkPayoutAmount(const CsvRecord& record, const SettlementLine& line)
{
    const std::string_view text = m_columns.of(Role::PayoutAmount, record.cells);
    const std::optional<Money>& moved = line.net ? line.net : line.gross;
    if (text.empty() || !moved || line.kind == LineKind::Payout)
        return {};
    const auto declared = readMoney(text, m_profile.number, moved->currency());
    if (!declared)
        return declared.error();
    const std::string key = line.refs.payout + "\n" + std::string(moved->currency().code());
    if (m_payouts.size() >= kMostTotals && !m_payouts.contains(key))
        return Error{ErrorCode::PayloadTooLarge, "more payouts in one file than can be proved"};
    Payout& payout = m_payouts.try_emplace(key, Payout{record.physicalLine, declared->minor(), 0, moved->currency()})
                         .first->second;
    if (payout.declared != declared->minor())
        return Error{ErrorCode::AmountInvalid, "its payout has two amounts"};
    if (__builtin_add_overflow(payout.moved, moved->minor(), &payout.moved))
        return Error{ErrorCode::AmountOverflow, "a payout beyond what an amount can hold"};
    return {};
}

void CsvReader::takeLine(const CsvRecord& record)
{
    if (!record.wrong.empty())
        return reject(record, record.wrong);
    const std::size_t width = m_columns.width();
    const bool wider = record.cells.size() > width
                       && std::any_of(record.cells.begin() + static_cast<std::ptrdiff_t>(width), record.cells.end(),
                                      [](const std::string& cell) { return !trimmed(cell).empty(); });
    if (wider || record.cells.size() + (m_profile.paddedCells ? width : 0) < width)
        return reject(record, "it has " + std::to_string(record.cells.size()) + " cells where the header has "
                                  + std::to_string(width));
    if (m_hasEnd && m_profile.needsEnd)
        m_proof.contradict(record.physicalLine, "a line after the end of the file");
    CsvMapping::Outcome outcome = m_mapping.map(record);
    if (!outcome.rejected.empty())
        return reject(record, outcome.rejected);
    if (!outcome.line)
        return skip(record, outcome.skipped);
    SettlementLine& line = *outcome.line;
    if (const auto sound = checkArithmetic(line); !sound)
        return reject(record, sound.error().detail);
    if (const auto sound = checkPayoutAmount(record, line); !sound)
        return reject(record, sound.error().detail);
    if (const std::string_view text = m_columns.of(Role::Balance, record.cells); !text.empty()) {
        const Money& amount = *moneyOf(line);
        const auto balance = readMoney(text, m_profile.number, amount.currency());
        if (!balance)
            return reject(record, balance.error().detail);
        m_balance.add(line, amount, *balance);
    }
    m_proof.add(line);
    m_sink.line(std::move(line));
}

Result<void> CsvReader::finish()
{
    if (auto finished = m_lines.finish(); !finished)
        return finished;
    if (auto finished = m_records.finish(); !finished)
        return finished;
    if (!m_hasHeader)
        return refusedAt(m_last, "the file ends, and no header of the profile " + m_profile.name
                                     + " was found; missing: " + m_missing);
    m_balance.conclude(m_proof);
    for (const auto& [key, payout] : m_payouts)
        m_proof.checkMinor(payout.physicalLine, "payout " + key.substr(0, key.find('\n')), payout.declared,
                           payout.moved, payout.currency.exponent(), m_profile.roundingMinor);
    if (m_profile.needsEnd && !m_hasEnd)
        m_proof.partial(m_last, "the file has no end: it was cut, or is a part of one");
    else if (m_hasEnd)
        m_proof.ended();
    m_proof.conclude(m_profile.payoutsBalance);
    return {};
}

} // namespace

std::unique_ptr<Reader> makeCsvReader(const Profile& profile, LineSink& sink, Proof& proof)
{
    return std::make_unique<CsvReader>(profile, sink, proof);
}

} // namespace tekil::reconciliation

// BAI2 balance reports: file, group, account and detail records, continuations, control totals and counts.
#include "core/reconciliation/readers/common/date_rules.h"
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/text_lines.h"
#include "core/reconciliation/readers/reader.h"

#include <algorithm>
#include <array>

namespace tekil::reconciliation {

namespace {

constexpr std::array<std::string_view, 8> kCodes{"01", "02", "03", "16", "49", "88", "98", "99"};
constexpr std::size_t kMostFields = 10'000;
constexpr std::size_t kMostNarrative = 4'096;

using Fields = std::vector<std::string>;

Error wrong(Reason what)
{
    return failure(ErrorCode::RequestInvalid, std::move(what));
}

// A whole number with a sign; empty is nothing.
Result<std::int64_t> readWhole(std::string_view text)
{
    static const NumberRules rules{.leadingPlus = true, .leadingZeros = true, .minorUnits = true};
    if (trimmed(text).empty())
        return std::int64_t{0};
    const auto decimal = plainDecimal(text, rules);
    if (!decimal)
        return decimal.error();
    auto whole = minorFromDecimal(*decimal, 0);
    if (whole && *whole == INT64_MIN)
        return failure(ErrorCode::AmountOverflow, reason("amount_overflow"));
    return whole;
}

// Type codes 100 to 399 and the bank's own 920 to 959 come in, 400 to 699 and 960 to 999 go out; the others say nothing
// of a direction.
int signOfType(std::string_view type)
{
    const auto code = readCount(type);
    if (!code || type.size() != 3)
        return 0;
    if ((*code >= 100 && *code <= 399) || (*code >= 920 && *code <= 959))
        return 1;
    return (*code >= 400 && *code <= 699) || *code >= 960 ? -1 : 0;
}

// How many fields a funds type brings with it, after its own; nothing: it is none.
std::optional<std::size_t> extraFields(const Fields& fields, std::size_t at)
{
    const std::string_view type = at < fields.size() ? trimmed(fields[at]) : std::string_view();
    if (type.empty() || type == "Z" || type == "0" || type == "1" || type == "2")
        return 0;
    if (type == "V")
        return 2;
    if (type == "S")
        return 3;
    if (type != "D" || at + 1 >= fields.size())
        return std::nullopt;
    const auto count = readCount(fields[at + 1]);
    if (!count || *count > 100)
        return std::nullopt;
    return 1 + 2 * static_cast<std::size_t>(*count);
}

// Where the first record of a line ends, if another follows it. A slash ends a record, but the free text of a detail
// may hold one too: there the next record must also begin with a number, as details and trailers do.
std::size_t endOfFirstRecord(std::string_view text)
{
    const bool hasFreeText = text.starts_with("16,") || text.starts_with("88,");
    for (std::size_t slash = text.find('/'); slash != std::string_view::npos; slash = text.find('/', slash + 1)) {
        const std::string_view next = trimmed(text.substr(slash + 1));
        const std::string_view code = next.substr(0, 2);
        if (next.size() < 3 || next[2] != ',' || std::find(kCodes.begin(), kCodes.end(), code) == kCodes.end())
            continue;
        const std::string_view fields = next.substr(3);
        const std::size_t comma = fields.find(',');
        const std::string_view first = fields.substr(0, comma);
        const bool hasNumber = comma != std::string_view::npos && !first.empty() && readWhole(first);
        const bool followsText = (code == "16" && hasNumber && first.size() == 3) || (code == "49" && hasNumber)
                                 || (code == "88" && (text.substr(0, slash).ends_with(',') || text[slash + 1] == ' '));
        if (!hasFreeText || followsText)
            return slash + 1;
    }
    return std::string_view::npos;
}

// Cuts the bytes of a record that ends with a slash off the front of a line's bytes.
std::string_view takeRaw(std::string_view& raw, std::string_view record, Charset charset)
{
    using namespace std::string_view_literals;
    const std::string_view slash = charset == Charset::Utf16Le   ? "/\0"sv
                                   : charset == Charset::Utf16Be ? "\0/"sv
                                                                 : "/"sv;
    std::size_t end = 0;
    for (auto left = std::ranges::count(record, '/'); left > 0 && end < raw.size(); end += slash.size())
        left -= raw.substr(end).starts_with(slash) ? 1 : 0;
    const std::string_view taken = raw.substr(0, end);
    raw.remove_prefix(taken.size());
    return taken;
}

// A count is followed by a funds type, which has at most one character.
bool beginsWithCount(std::string_view text)
{
    const std::size_t comma = text.find(',');
    if (comma == std::string_view::npos || !readCount(text.substr(0, comma)))
        return false;
    text.remove_prefix(comma + 1);
    return text.substr(0, text.find(',')).size() <= 1;
}

struct Logical {
    std::string code;
    Fields fields; // without the code
    std::string raw;
    std::int64_t physicalLine = 0;
    std::int64_t lines = 1; // continuations count as records of their own
};

// Some banks end a line of account summaries with ",/" whether or not an empty field is meant. This drops or adds empty
// fields, so that the continuation's first field takes its place in a summary: type, amount, count, funds type.
void alignSummaries(Fields& fields, std::string_view continuation)
{
    constexpr std::size_t kFirst = 2, kSummary = 4, kTypeDigits = 3;
    const std::string_view next = trimmed(continuation.substr(0, continuation.find(',')));
    if (fields.size() <= kFirst || fields.size() >= kMostFields || !trimmed(fields.back()).empty() || next.empty())
        return;
    std::size_t last = kFirst; // where the last summary begins
    for (std::size_t at = kFirst; at < fields.size(); at += kSummary + extraFields(fields, at + 3).value_or(0))
        last = at;
    const std::size_t count = fields.size() - last;
    if (std::all_of(fields.begin() + static_cast<std::ptrdiff_t>(last), fields.end(),
                    [](const std::string& field) { return trimmed(field).empty(); }))
        fields.resize(last);
    else if (count == kSummary - 1 && next.size() == kTypeDigits)
        fields.emplace_back();
    else if (count == 2 || (count == kSummary - 1 && beginsWithCount(continuation))
             || (count == kSummary && next.size() == 1))
        fields.pop_back();
}

// Totals on the way up: of an account, a group, the file.
struct Level {
    std::int64_t sum = 0, records = 0, parts = 0;
    bool open = false;
    std::int64_t physicalLine = 0;
};

class Bai2Reader : public Reader {
public:
    Bai2Reader(const Profile& profile, LineSink& sink, Proof& proof)
        : m_profile(profile), m_sink(sink), m_proof(proof),
          m_lines(profile.charsets, [this](const TextLine& line) { return take(line); })
    {
    }
    Result<void> read(std::string_view bytes) override { return m_lines.read(bytes); }
    Result<void> finish() override;
    std::string charset() const override { return std::string(nameOf(m_lines.charset())); }
    std::string dialect() const override { return charset(); }

private:
    Result<void> take(const TextLine& line);
    Result<void> takePhysical(std::string_view text, std::string_view raw, std::int64_t number);
    Result<void> endRecord();
    Result<void> takeRecord(const Logical& record);
    Result<void> openGroup(const Logical& record);
    Result<void> openAccount(const Logical& record);
    Result<void> readSummaries(const Logical& record);
    Result<SettlementLine> readDetail(const Logical& record);
    void takeDetail(const Logical& record);
    Result<void> close(const Logical& record, Level& level, const Reason& what, bool hasParts);
    Result<void> closeAccount(const Logical& record);
    void add(std::int64_t& target, std::int64_t value)
    {
        if (__builtin_add_overflow(target, value, &target))
            m_overflow = true;
    }

    const Profile& m_profile;
    LineSink& m_sink;
    Proof& m_proof;
    TextLines m_lines;
    std::optional<Logical> m_record;
    Level m_file, m_group, m_account;
    std::string m_accountName, m_groupDate;
    std::optional<Currency> m_groupCurrency, m_currency;
    std::optional<std::int64_t> m_opening, m_closing, m_credits, m_debits;
    std::int64_t m_details = 0, m_last = 0;
    bool m_ended = false, m_overflow = false;
};

Result<void> Bai2Reader::take(const TextLine& line)
{
    m_last = line.number;
    std::string_view text = trimmed(line.text);
    if (text.empty()) {
        if (m_record)
            m_record->raw += line.raw;
        return {};
    }
    std::string_view raw = line.raw;
    for (std::size_t end = endOfFirstRecord(text); end != std::string_view::npos; end = endOfFirstRecord(text)) {
        const std::string_view record = text.substr(0, end);
        if (auto taken = takePhysical(record, takeRaw(raw, record, m_lines.charset()), line.number); !taken)
            return taken;
        text = trimmed(text.substr(end));
    }
    return takePhysical(text, raw, line.number);
}

Result<void> Bai2Reader::takePhysical(std::string_view text, std::string_view raw, std::int64_t number)
{
    const std::string_view code = text.substr(0, 2);
    if (text.size() < 3 || text[2] != ',' || std::find(kCodes.begin(), kCodes.end(), code) == kCodes.end())
        return refusedAt(number, reason("bai2_record_code", text.substr(0, 3)));
    if (m_ended)
        return refusedAt(number, reason("bai2_after_trailer"));
    if (text.ends_with('/'))
        text.remove_suffix(1);
    if (code == "88" && !m_record)
        return refusedAt(number, reason("bai2_continuation"));
    if (code != "88") {
        if (auto ended = endRecord(); !ended)
            return ended;
        m_record = Logical{.code = std::string(code), .fields = {}, .raw = {}, .physicalLine = number};
    } else {
        ++m_record->lines;
    }
    m_record->raw += raw;
    if (m_record->raw.size() > kMostRecordBytes)
        return refusedAt(m_record->physicalLine, reason("bai2_record_too_large"));
    text.remove_prefix(3);
    if (m_record->code == "03")
        alignSummaries(m_record->fields, text);
    for (std::size_t comma = 0; comma != std::string_view::npos && m_record->fields.size() < kMostFields;) {
        comma = text.find(',');
        m_record->fields.emplace_back(text.substr(0, comma));
        text.remove_prefix(comma == std::string_view::npos ? text.size() : comma + 1);
    }
    // A trailer is whole with its line: nothing continues it, and what it closes is counted with it.
    if (code == "49" || code == "98" || code == "99")
        return endRecord();
    return {};
}

Result<void> Bai2Reader::endRecord()
{
    if (!m_record)
        return {};
    const Logical record = std::move(*m_record);
    m_record.reset();
    for (Level* level : {&m_file, &m_group, &m_account})
        if (level->open)
            level->records += record.lines;
    return takeRecord(record);
}

Result<void> Bai2Reader::takeRecord(const Logical& record)
{
    const std::string& code = record.code;
    if (code == "01") {
        if (m_file.open)
            return refusedAt(record.physicalLine, reason("bai2_second_file"));
        m_file = Level{.records = record.lines, .open = true, .physicalLine = record.physicalLine};
        return {};
    }
    if (!m_file.open)
        return refusedAt(record.physicalLine, reason("bai2_before_header", code));
    if (code == "02")
        return openGroup(record);
    if (code == "99") {
        m_ended = true;
        if (m_group.open)
            return refusedAt(record.physicalLine, reason("bai2_group_not_closed"));
        m_file.open = false;
        return close(record, m_file, reason("level_file"), true);
    }
    if (!m_group.open)
        return refusedAt(record.physicalLine, reason("bai2_outside_group", code));
    if (code == "98") {
        if (m_account.open)
            return refusedAt(record.physicalLine, reason("bai2_account_not_closed"));
        m_group.open = false;
        ++m_file.parts;
        return close(record, m_group, reason("level_group"), true);
    }
    if (code == "03")
        return openAccount(record);
    if (!m_account.open)
        return refusedAt(record.physicalLine, reason("bai2_outside_account", code));
    if (code == "49")
        return closeAccount(record);
    takeDetail(record);
    return {};
}

Result<void> Bai2Reader::openGroup(const Logical& record)
{
    if (m_group.open)
        return refusedAt(record.physicalLine, reason("bai2_nested_group"));
    m_group = Level{.records = record.lines, .open = true, .physicalLine = record.physicalLine};
    m_groupDate.clear();
    m_groupCurrency.reset();
    constexpr std::size_t kDate = 3, kCurrency = 5;
    if (record.fields.size() > kDate && !trimmed(record.fields[kDate]).empty()) {
        const auto date = readTime(record.fields[kDate], std::string("yyMMdd"));
        if (!date)
            return refusedAt(record.physicalLine, reasonOf(date.error()));
        m_groupDate = date->date.text();
    }
    if (record.fields.size() > kCurrency && !trimmed(record.fields[kCurrency]).empty()) {
        const auto currency = Currency::fromCode(trimmed(record.fields[kCurrency]));
        if (!currency)
            return refusedAt(record.physicalLine, reasonOf(currency.error()));
        m_groupCurrency = *currency;
    }
    return {};
}

Result<void> Bai2Reader::openAccount(const Logical& record)
{
    if (m_account.open)
        return refusedAt(record.physicalLine, reason("bai2_nested_account"));
    m_account = Level{.records = record.lines, .open = true, .physicalLine = record.physicalLine};
    m_accountName = record.fields.empty() ? "" : std::string(trimmed(record.fields[0]));
    const std::string_view code = record.fields.size() > 1 ? trimmed(record.fields[1]) : std::string_view();
    // The standard's own default is the currency of the receiver's country; the profile may say another one.
    m_currency = m_groupCurrency ? m_groupCurrency : m_profile.currency;
    if (!m_currency)
        m_currency = Currency::fromCode("USD").value();
    if (!code.empty()) {
        const auto currency = Currency::fromCode(code);
        if (!currency)
            return refusedAt(record.physicalLine, reasonOf(currency.error()));
        m_currency = *currency;
    }
    m_opening = m_closing = m_credits = m_debits = std::nullopt;
    return readSummaries(record);
}

Result<void> Bai2Reader::readSummaries(const Logical& record)
{
    // Type, amount, count, funds type and what that brings, again and again.
    std::size_t at = 2;
    while (at < record.fields.size()) {
        const std::string_view type = trimmed(record.fields[at]);
        const auto amount = readWhole(at + 1 < record.fields.size() ? std::string_view(record.fields[at + 1]) : "");
        if (!amount)
            return refusedAt(record.physicalLine, reasonOf(amount.error()));
        const auto extra = extraFields(record.fields, at + 3);
        if (!extra)
            return refusedAt(record.physicalLine, reason("bai2_funds_type", record.fields[at + 3]));
        add(m_account.sum, *amount);
        if (type == "010")
            m_opening = *amount;
        else if (type == "015")
            m_closing = *amount;
        else if (type == "100")
            m_credits = *amount;
        else if (type == "400")
            m_debits = *amount;
        at += 4 + *extra;
    }
    return {};
}

Result<SettlementLine> Bai2Reader::readDetail(const Logical& record)
{
    const Fields& fields = record.fields;
    if (fields.size() < 2)
        return wrong(reason("amount_missing"));
    const auto amount = readWhole(fields[1]);
    if (!amount)
        return amount.error();
    add(m_account.sum, *amount);
    SettlementLine line;
    line.providerType = std::string(trimmed(fields[0]));
    const int sign = signOfType(line.providerType);
    if (sign == 0)
        return wrong(reason("bai2_type_code", line.providerType));
    if (*amount < 0)
        return wrong(reason("amount_negative"));
    const auto extra = extraFields(fields, 2);
    if (!extra)
        return wrong(reason("bai2_funds_type", fields[2]));
    line.bookingDate = m_groupDate;
    if (fields.size() > 3 && trimmed(fields[2]) == "V" && !trimmed(fields[3]).empty()) {
        const auto value = readTime(fields[3], std::string("yyMMdd"));
        if (!value)
            return value.error();
        line.valueDate = value->date.text();
    }
    line.gross = Money(sign * *amount, *m_currency);
    std::size_t at = 3 + *extra;
    if (at < fields.size())
        line.refs.bank = std::string(trimmed(fields[at++]));
    if (at < fields.size())
        line.refs.merchant = std::string(trimmed(fields[at++]));
    for (; at < fields.size() && line.narrative.size() < kMostNarrative; ++at)
        line.narrative += (line.narrative.empty() ? "" : ",") + std::string(trimmed(fields[at]));
    return line;
}

void Bai2Reader::takeDetail(const Logical& record)
{
    ++m_details;
    auto line = readDetail(record);
    if (!line) {
        // The control totals include a detail's amount even if it is rejected, so they do not show that it is missing.
        if (const auto amount = readWhole(record.fields.size() > 1 ? record.fields[1] : ""); !amount || *amount != 0)
            m_proof.lost();
        m_sink.rejected({m_details, record.physicalLine, record.raw, reasonOf(line.error())});
        return;
    }
    line->record = m_details;
    line->physicalLine = record.physicalLine;
    line->raw = record.raw;
    line->refs.acquirerMerchant = m_accountName;
    m_proof.add(*line);
    m_sink.line(std::move(*line));
}

Result<void> Bai2Reader::close(const Logical& record, Level& level, const Reason& what, bool hasParts)
{
    const std::size_t counts = hasParts ? 2 : 1;
    if (record.fields.size() <= counts)
        return refusedAt(record.physicalLine, reason("bai2_trailer_truncated", what));
    const auto total = readWhole(record.fields[0]);
    const auto records = readCount(record.fields[counts]);
    const auto parts = hasParts ? readCount(record.fields[1]) : std::optional<std::int64_t>(level.parts);
    if (!total || !records || !parts)
        return refusedAt(record.physicalLine, reason("bai2_trailer_unreadable", what));
    m_proof.checkMinor(record.physicalLine, reason("trailer_total", what), *total, level.sum, 0);
    m_proof.checkMinor(record.physicalLine, reason("trailer_records", what), *records, level.records, 0);
    if (hasParts)
        m_proof.checkMinor(record.physicalLine, reason("trailer_parts", what), *parts, level.parts, 0);
    if (&level == &m_group)
        add(m_file.sum, level.sum);
    if (&level == &m_account)
        add(m_group.sum, level.sum);
    return {};
}

Result<void> Bai2Reader::closeAccount(const Logical& record)
{
    m_account.open = false;
    ++m_group.parts;
    if (m_opening && m_closing && m_credits && m_debits) {
        std::int64_t expected = *m_opening;
        add(expected, *m_credits);
        add(expected, -*m_debits);
        m_proof.checkMinor(m_account.physicalLine, reason("closing_balance", m_accountName), *m_closing, expected,
                           m_currency->exponent());
    }
    return close(record, m_account, reason("level_account"), false);
}

Result<void> Bai2Reader::finish()
{
    if (auto finished = m_lines.finish(); !finished)
        return finished;
    if (auto ended = endRecord(); !ended)
        return ended;
    if (!m_file.physicalLine)
        return refusedAt(m_last, reason("bai2_no_header"));
    if (!m_ended)
        m_proof.partial(m_last, reason("bai2_no_trailer"));
    else
        m_proof.ended();
    if (m_overflow)
        m_proof.contradict(0, reason("sum_overflow"));
    m_proof.conclude(false);
    return {};
}

} // namespace

std::unique_ptr<Reader> makeBai2Reader(const Profile& profile, LineSink& sink, Proof& proof)
{
    return std::make_unique<Bai2Reader>(profile, sink, proof);
}

} // namespace tekil::reconciliation

// SWIFT MT940 (statements) and MT942 (interim reports): fields :TAG: over several lines, with or without blocks {1:…}.
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/text_lines.h"
#include "core/reconciliation/readers/day_balance.h"
#include "core/reconciliation/readers/reader.h"
#include "core/reconciliation/readers/swift_fields.h"

#include <algorithm>
#include <map>
#include <utility>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostAccounts = 10'000;
constexpr std::size_t kMostNarrative = 4'096;

// Tags that begin a field. Others, such as :12: inside a narrative, are text.
constexpr std::array<std::string_view, 18> kTags{"13",  "13D", "20", "21",  "25",  "25P", "28", "28C", "34F",
                                                 "60F", "60M", "61", "62F", "62M", "64",  "65", "86",  "90D"};

struct Field {
    std::string tag;
    std::string text; // its lines, joined by a line feed
    std::string raw;
    std::int64_t physicalLine = 0;
};

struct Statement {
    std::int64_t physicalLine = 0;
    std::string account;
    std::optional<Money> opening, closing;
    std::optional<SwiftSum> debits, credits;
    std::optional<Currency> floorCurrency;
    std::int64_t sum = 0, debitSum = 0, creditSum = 0, debitCount = 0, creditCount = 0;
    std::int64_t unread = 0; // entries
    bool hasInterimTag = false;
    DayBalance balance;

    // Some banks write the creation time or the sums of an MT942 into a final statement, which has balances.
    bool isInterim() const { return hasInterimTag && (!opening || floorCurrency); }
};

class SwiftReader : public Reader {
public:
    SwiftReader(const Profile& profile, LineSink& sink, Proof& proof)
        : m_sink(sink), m_proof(proof), m_lines(profile.charsets, [this](const TextLine& line) { return take(line); })
    {
    }

    Result<void> read(std::string_view bytes) override { return m_lines.read(bytes); }
    Result<void> finish() override;
    std::string charset() const override { return std::string(nameOf(m_lines.charset())); }
    std::string dialect() const override { return std::string(m_interims > 0 ? "mt942 " : "mt940 ") + charset(); }

private:
    Result<void> take(const TextLine& line);
    Result<void> takePart(const TextLine& line);
    Result<void> takeText(const TextLine& line, const std::string& text);
    Result<void> resolveHyphen(bool isEnd);
    Result<void> endField();
    Result<void> takeField(const Field& field);
    Result<void> takeBalance(const Field& field);
    Result<void> takeSum(const Field& field);
    void takeEntry(const Field& field);
    void takeNarrative(const Field& field);
    void giveEntry();
    Result<void> endStatement();
    void checkBalances(const Statement& statement);
    void add(std::int64_t& target, std::int64_t value)
    {
        if (__builtin_add_overflow(target, value, &target))
            m_overflow = true;
    }

    LineSink& m_sink;
    Proof& m_proof;
    TextLines m_lines;
    Field m_field;
    Field m_afterHyphen; // a lone hyphen before the closing balance, and the text after it; its tag is not used
    std::optional<Statement> m_statement;
    std::optional<SettlementLine> m_entry;
    std::string m_entryRaw;
    Reason m_rejected;
    std::int64_t m_entryLine = 0;
    std::map<std::string, Money> m_carried; // the intermediate closing balance of an account
    std::int64_t m_records = 0, m_statements = 0, m_interims = 0, m_last = 0;
    bool m_inEntry = false, m_hasNarrative = false, m_isDebit = false, m_overflow = false;
};

// The tag that the line begins with, "" where it begins with none.
std::string_view tagOf(std::string_view text)
{
    if (!text.starts_with(':'))
        return {};
    const std::size_t end = text.find(':', 1);
    if (end == std::string_view::npos)
        return {};
    const std::string_view tag = text.substr(1, end - 1);
    return tag == "90C" || std::find(kTags.begin(), kTags.end(), tag) != kTags.end() ? tag : std::string_view();
}

std::string withoutControls(std::string_view text)
{
    std::string out;
    for (const char c : text)
        if (static_cast<unsigned char>(c) >= 0x20 || c == '\t')
            out += c;
    return out;
}

// Whether a tag follows "@@", which some German banks write for a line end.
bool hasAtSignEnds(std::string_view text)
{
    for (std::size_t at = text.find("@@:"); at != std::string_view::npos; at = text.find("@@:", at + 1))
        if (!tagOf(text.substr(at + 2)).empty())
            return true;
    return false;
}

Result<void> SwiftReader::take(const TextLine& line)
{
    m_last = line.number;
    if (!hasAtSignEnds(line.text))
        return takePart(line);
    for (std::string_view left = line.text; !left.empty();) {
        const std::size_t end = std::min(left.find("@@"), left.size());
        const std::string_view raw = left.substr(0, end + 2);
        if (auto taken = takePart({.number = line.number, .raw = raw, .text = std::string(left.substr(0, end))});
            !taken)
            return taken;
        left.remove_prefix(raw.size());
    }
    return {};
}

Result<void> SwiftReader::takePart(const TextLine& line)
{
    const std::string text = withoutControls(line.text);
    const std::string_view tag = tagOf(text);
    if (!tag.empty()) {
        if (auto resolved = resolveHyphen(tag == "20"); !resolved)
            return resolved;
        if (auto ended = endField(); !ended)
            return ended;
        m_field.tag = std::string(tag);
        m_field.text = text.substr(tag.size() + 2);
        m_field.raw = std::string(line.raw);
        m_field.physicalLine = line.number;
        return {};
    }
    const std::string_view bare = trimmed(text);
    const bool mayBeText = (m_field.tag == "86" || m_field.tag == "61") && m_statement && !m_statement->closing;
    if ((bare == "-" && !mayBeText) || bare == "-}" || bare.starts_with("{1:") || bare.starts_with("{2:")
        || bare.starts_with("{4:")) {
        if (auto resolved = resolveHyphen(true); !resolved)
            return resolved;
        if (auto ended = endField(); !ended)
            return ended;
        if (bare.starts_with("-"))
            return endStatement();
        giveEntry(); // what comes after a frame belongs to no entry before it
        return {};
    }
    return takeText(line, text);
}

Result<void> SwiftReader::takeText(const TextLine& line, const std::string& text)
{
    if (m_field.tag.empty())
        return {}; // a bank's own frame around the message
    Field& field = trimmed(text) == "-" || !m_afterHyphen.text.empty() ? m_afterHyphen : m_field;
    field.text += "\n" + text;
    field.raw += line.raw;
    if (m_field.raw.size() + m_afterHyphen.raw.size() > kMostRecordBytes)
        return refusedAt(m_field.physicalLine, reason("swift_field_too_large"));
    return {};
}

// The hyphen was text if the same message goes on. Otherwise it ended one without a closing balance, such as an MT942.
Result<void> SwiftReader::resolveHyphen(bool isEnd)
{
    const Field held = std::exchange(m_afterHyphen, {});
    if (held.text.empty())
        return {};
    if (isEnd) {
        const auto ended = endField();
        return ended ? endStatement() : ended;
    }
    m_field.text += held.text;
    m_field.raw += held.raw;
    return {};
}

Result<void> SwiftReader::endField()
{
    if (m_field.tag.empty())
        return {};
    const Field field = std::move(m_field);
    m_field = Field{};
    return takeField(field);
}

Result<void> SwiftReader::takeField(const Field& field)
{
    const std::string& tag = field.tag;
    if (tag != "86")
        giveEntry();
    if (tag == "20") {
        if (field.text.find(":25:") != std::string::npos && field.text.find(":28") != std::string::npos)
            return refusedAt(field.physicalLine, reason("swift_line_ends"));
        if (auto ended = endStatement(); !ended)
            return ended;
        m_statement = Statement{};
        m_statement->physicalLine = field.physicalLine;
        return {};
    }
    if (!m_statement)
        return refusedAt(field.physicalLine, reason("swift_field_outside", tag));
    Statement& statement = *m_statement;
    if (tag == "25" || tag == "25P") {
        if (!statement.account.empty())
            m_proof.contradict(field.physicalLine, reason("swift_field_repeated", "25"));
        else
            statement.account = std::string(trimmed(field.text.substr(0, field.text.find('\n'))));
        return {};
    }
    if (tag == "13" || tag == "13D") {
        statement.hasInterimTag = true;
        return {};
    }
    if (tag == "34F") {
        statement.hasInterimTag = true;
        const auto currency = Currency::fromCode(std::string_view(field.text).substr(0, 3));
        if (!currency)
            return refusedAt(field.physicalLine, reason("swift_field_unreadable", "34F", currency.error()));
        statement.floorCurrency = *currency;
        return {};
    }
    if (tag.starts_with("60") || tag.starts_with("62"))
        return takeBalance(field);
    if (tag == "90D" || tag == "90C")
        return takeSum(field);
    if (tag == "61")
        takeEntry(field);
    else if (tag == "86")
        takeNarrative(field);
    return {};
}

Result<void> SwiftReader::takeBalance(const Field& field)
{
    Statement& statement = *m_statement;
    const bool opens = field.tag.starts_with("60");
    const auto balance = readSwiftBalance(field.text.substr(0, field.text.find('\n')));
    if (!balance) {
        m_proof.contradict(field.physicalLine, reason("swift_field_unreadable", field.tag, balance.error()));
        return {};
    }
    std::optional<Money>& target = opens ? statement.opening : statement.closing;
    if (target)
        m_proof.contradict(field.physicalLine, reason("swift_field_repeated", field.tag));
    target = balance->amount;
    const auto carried = m_carried.find(statement.account);
    if (field.tag == "60M" && carried != m_carried.end() && carried->second.currency() == target->currency())
        m_proof.checkMinor(field.physicalLine, reason("carried_balance", statement.account), target->minor(),
                           carried->second.minor(), target->currency().exponent());
    if (!opens && field.tag == "62M") {
        if (m_carried.size() >= kMostAccounts)
            return refusedAt(field.physicalLine, reason("swift_too_many_accounts"));
        m_carried.insert_or_assign(statement.account, *target);
    }
    return {};
}

Result<void> SwiftReader::takeSum(const Field& field)
{
    m_statement->hasInterimTag = true;
    const auto sum = readSwiftSum(field.text.substr(0, field.text.find('\n')));
    if (!sum)
        m_proof.contradict(field.physicalLine, reason("swift_field_unreadable", field.tag, sum.error()));
    else
        (field.tag == "90D" ? m_statement->debits : m_statement->credits) = *sum;
    return {};
}

void SwiftReader::takeEntry(const Field& field)
{
    const Statement& statement = *m_statement;
    ++m_records;
    m_inEntry = true;
    m_hasNarrative = false;
    m_entryRaw = field.raw;
    m_entryLine = field.physicalLine;
    m_rejected = {};
    const std::optional<Currency> currency = statement.opening ? std::optional(statement.opening->currency())
                                                               : statement.floorCurrency;
    if (!currency) {
        m_rejected = reason("swift_no_currency");
        return;
    }
    const std::size_t end = field.text.find('\n');
    auto entry = readSwiftEntry(std::string_view(field.text).substr(0, end), *currency, m_isDebit);
    if (!entry) {
        m_rejected = reasonOf(entry.error());
        return;
    }
    m_entry = std::move(*entry);
    if (end != std::string::npos)
        m_entry->narrative = field.text.substr(end + 1, kMostNarrative);
}

void SwiftReader::takeNarrative(const Field& field)
{
    if (!m_inEntry)
        return; // of the statement as a whole
    m_entryRaw += field.raw;
    if (m_entryRaw.size() > kMostRecordBytes)
        return giveEntry();
    if (!m_entry)
        return;
    // Only the first :86: is part of a line's identity.
    const bool isFirst = !std::exchange(m_hasNarrative, true);
    std::string& text = isFirst ? m_entry->narrative : m_entry->moreText;
    if (text.size() < kMostNarrative)
        text += (isFirst && text.empty() ? "" : "\n") + field.text.substr(0, kMostNarrative);
}

void SwiftReader::giveEntry()
{
    if (!m_inEntry)
        return;
    m_inEntry = false;
    if (!m_entry) {
        ++m_statement->unread;
        m_sink.rejected({m_records, m_entryLine, std::move(m_entryRaw), m_rejected});
        return;
    }
    SettlementLine line = std::move(*m_entry);
    m_entry.reset();
    line.record = m_records;
    line.physicalLine = m_entryLine;
    line.raw = std::move(m_entryRaw);
    line.refs.acquirerMerchant = m_statement->account;
    line.refs.endToEnd = endToEndIn(line.narrative);
    line.state = m_statement->isInterim() ? MoneyState::Pending : MoneyState::Booked;
    while (!isUtf8(line.narrative))
        line.narrative.pop_back();
    const std::int64_t minor = line.gross->minor();
    m_statement->balance.mark(line, m_statement->opening, m_statement->sum);
    add(m_statement->sum, minor);
    add(minor < 0 ? m_statement->debitSum : m_statement->creditSum, minor);
    ++(m_isDebit ? m_statement->debitCount : m_statement->creditCount);
    m_proof.add(line);
    m_sink.line(std::move(line));
}

void SwiftReader::checkBalances(const Statement& statement)
{
    const Money& opening = *statement.opening;
    const Money& closing = *statement.closing;
    const Reason what = reason("closing_balance", statement.account);
    std::int64_t expected = 0;
    if (!(opening.currency() == closing.currency()))
        m_proof.contradict(statement.physicalLine, reason("balance_currency_differs", statement.account));
    else if (__builtin_add_overflow(opening.minor(), statement.sum, &expected))
        m_overflow = true;
    else
        m_proof.checkMinor(statement.physicalLine, what, closing.minor(), expected, closing.currency().exponent());
}

Result<void> SwiftReader::endStatement()
{
    giveEntry();
    if (!m_statement)
        return {};
    const Statement statement = std::move(*m_statement);
    m_statement.reset();
    ++m_statements;
    m_interims += statement.isInterim() ? 1 : 0;
    if (statement.unread > 0)
        m_proof.contradict(statement.physicalLine, reason("entries_unreadable"));
    if (statement.opening && statement.closing)
        checkBalances(statement);
    else if (!statement.isInterim())
        m_proof.partial(statement.physicalLine,
                        reason("balance_missing", statement.opening ? reason("closing") : reason("opening")));
    for (const auto& [declared, count, sum, sign, what] :
         {std::tuple{statement.debits, statement.debitCount, statement.debitSum, -1, reason("debits")},
          std::tuple{statement.credits, statement.creditCount, statement.creditSum, 1, reason("credits")}}) {
        if (!declared)
            continue;
        m_proof.checkMinor(statement.physicalLine, reason("count_of", what), declared->count, count, 0);
        m_proof.checkMinor(statement.physicalLine, reason("sum_of", what), declared->amount.minor(), sign * sum,
                           declared->amount.currency().exponent());
    }
    return {};
}

Result<void> SwiftReader::finish()
{
    if (auto finished = m_lines.finish(); !finished)
        return finished;
    if (auto resolved = resolveHyphen(true); !resolved)
        return resolved;
    if (auto ended = endField(); !ended)
        return ended;
    if (auto ended = endStatement(); !ended)
        return ended;
    if (m_statements == 0)
        return refusedAt(m_last, reason("swift_no_message"));
    if (m_overflow)
        m_proof.contradict(0, reason("sum_overflow"));
    m_proof.conclude(false);
    return {};
}

} // namespace

std::unique_ptr<Reader> makeSwiftReader(const Profile& profile, LineSink& sink, Proof& proof)
{
    return std::make_unique<SwiftReader>(profile, sink, proof);
}

} // namespace tekil::reconciliation

#include "core/reconciliation/readers/camt_message.h"

#include "core/reconciliation/readers/common/date_rules.h"
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/number_rules.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <array>
#include <cstdlib>

namespace tekil::reconciliation {

namespace {

const std::vector<std::string>& camtDates()
{
    static const std::vector<std::string> dates{"yyyy-MM-dd", "yyyy-MM-ddZ", "yyyy-MM-ddTHH:mm:ssF",
                                                "yyyy-MM-ddTHH:mm:ssFZ"};
    return dates;
}

const NumberRules& camtNumber()
{
    static const NumberRules rules{.leadingPlus = true, .leadingZeros = true, .openDecimals = true};
    return rules;
}

Error wrong(Reason what)
{
    return failure(ErrorCode::RequestInvalid, std::move(what));
}

void addTo(std::int64_t& target, std::int64_t value, Proof& proof)
{
    if (__builtin_add_overflow(target, value, &target))
        proof.contradict(0, reason("sum_overflow"));
}

// None where the entry has no details, or one of them has no amount in its currency.
std::optional<Money> sumOfParts(const SettlementLine& line)
{
    Result<Money> sum = Money(0, line.gross->currency());
    for (const Detail& part : line.details) {
        if (!sum || !part.amount)
            return std::nullopt;
        sum = sum->plus(*part.amount);
    }
    return sum && !line.details.empty() ? std::optional(*sum) : std::nullopt;
}

// Adds the charges to `fee`, a cost above zero. Charges that are unreadable or in a second currency are left out: they
// change no amount that was booked.
void addCharges(const CamtCharges& charges, std::optional<Money>& fee)
{
    const auto add = [&](const CamtAmount& amount, const std::string& direction) {
        const auto part = camtMoney(amount, direction);
        const auto sum = part ? fee.value_or(Money(0, part->currency())).minus(*part) : part;
        if (sum)
            fee = *sum;
    };
    for (const CamtCharges::Record& record : charges.records)
        add(record.amount, record.direction);
    if (charges.records.empty() && charges.total.isThere())
        add(charges.total, "DBIT");
}

// The entry's own charges include those of its details. Without either, a small shortfall against the details is one.
std::optional<Money> feeOf(const CamtEntry& entry, const SettlementLine& line)
{
    std::optional<Money> fee;
    addCharges(entry.charges, fee);
    if (fee)
        return fee;
    for (const CamtDetail& detail : entry.details)
        addCharges(detail.charges, fee);
    const auto parts = sumOfParts(line);
    if (fee || !parts)
        return fee;
    constexpr std::int64_t kLargestShare = 4; // a quarter
    const auto kept = parts->minus(*line.gross);
    const bool isCharge = kept && kept->minor() > 0 && kept->minor() <= std::abs(line.gross->minor()) / kLargestShare;
    return isCharge ? std::optional(*kept) : std::nullopt;
}

// References are words by which a payout may be found.
void addWords(std::string& narrative, const CamtDetail& detail)
{
    for (const std::string* words :
         {&detail.remittance, &detail.refs.merchant, &detail.refs.endToEnd, &detail.refs.provider, &detail.refs.bank})
        if (!words->empty())
            narrative += (narrative.empty() ? "" : "\n") + *words;
}

Result<std::string> dateOf(const std::string& text)
{
    if (text.empty())
        return std::string();
    const auto time = readTime(text, camtDates());
    if (!time)
        return time.error();
    return time->date.text();
}

} // namespace

void CamtCharges::take(const std::string& at, const CamtAmount& amount)
{
    constexpr std::size_t kMostRecords = 100;
    // Version .02 repeats Chrgs; later ones repeat Rcrd inside it.
    if ((at == "Chrgs/Amt" || at == "Chrgs/Rcrd/Amt") && records.size() < kMostRecords)
        records.push_back({.amount = amount});
    else if ((at == "Chrgs/CdtDbtInd" || at == "Chrgs/Rcrd/CdtDbtInd") && !records.empty())
        records.back().direction = amount.text;
    else if (at == "Chrgs/TtlChrgsAndTaxAmt")
        total = amount;
}

Result<Money> camtMoney(const CamtAmount& amount, const std::string& direction)
{
    const auto currency = Currency::fromCode(amount.currency);
    if (!currency)
        return currency.error();
    const auto money = readMoney(amount.text, camtNumber(), *currency);
    if (!money)
        return money.error();
    if (money->minor() < 0)
        return wrong(reason("amount_negative"));
    if (direction != "CRDT" && direction != "DBIT")
        return wrong(reason("camt_direction", direction.substr(0, 40)));
    return direction == "DBIT" ? Money(-money->minor(), *currency) : *money;
}

bool isOfClosedDay(const CamtStatement& report, const CamtEntry& entry)
{
    const auto sums = report.sums.find(entry.amount.currency);
    if (sums == report.sums.end() || !sums->second.closing)
        return false;
    const std::string& closingDate = sums->second.closingDate;
    const auto booked = dateOf(entry.bookingDate), written = dateOf(report.createdAt);
    const auto closed = closingDate.empty() ? booked : dateOf(closingDate);
    return booked && written && closed && !closed->empty() && *booked <= *closed && *closed < *written;
}

Result<SettlementLine> camtLine(const CamtEntry& entry, bool isProvisional, std::string& skipped)
{
    SettlementLine line;
    line.physicalLine = entry.physicalLine;
    line.refs = entry.refs;
    line.providerType = entry.type + (entry.isReversal ? " reversal" : "");
    line.narrative = entry.narrative;
    line.moreText = entry.moreText;
    const auto amount = camtMoney(entry.amount, entry.direction);
    if (!amount)
        return amount.error();
    line.gross = *amount;
    if (entry.status == "PDNG" || entry.status == "INFO" || entry.status == "FUTR") {
        skipped = "its status is " + entry.status;
        return line;
    }
    if (entry.status != "BOOK")
        return wrong(reason("camt_status", entry.status.substr(0, 40)));
    line.state = isProvisional ? MoneyState::Pending : MoneyState::Booked;
    for (const auto& [text, target] :
         {std::pair{&entry.bookingDate, &line.bookingDate}, std::pair{&entry.valueDate, &line.valueDate}}) {
        auto date = dateOf(*text);
        if (!date)
            return date.error();
        *target = std::move(*date);
    }
    for (const CamtDetail& detail : entry.details) {
        Detail part{detail.refs, {}};
        const CamtAmount& amountOf = detail.amount.isThere() ? detail.amount : detail.transaction;
        if (amountOf.isThere()) {
            const auto money = camtMoney(amountOf, detail.direction.empty() ? entry.direction : detail.direction);
            if (!money)
                return failure(money.error().code, reason("in_detail", money.error()));
            part.amount = *money;
        }
        addWords(line.narrative, detail);
        line.details.push_back(std::move(part));
    }
    line.fee = feeOf(entry, line);
    // A single detail's references are the entry's.
    if (line.details.size() == 1) {
        line.refs.endToEnd = line.details.front().refs.endToEnd;
        line.refs.provider = line.details.front().refs.provider;
        if (line.refs.bank.empty())
            line.refs.bank = line.details.front().refs.bank;
    }
    return line;
}

void addCamtBalance(CamtStatement& statement, const CamtBalance& balance, Proof& proof)
{
    const bool opens = balance.code == "OPBD" || balance.code == "PRCD";
    if (!opens && balance.code != "CLBD")
        return;
    const auto money = camtMoney(balance.amount, balance.direction);
    if (!money)
        return proof.contradict(balance.physicalLine, reason("balance_unreadable", money.error()));
    CamtStatement::Sums& sums = statement.sums[std::string(money->currency().code())];
    std::optional<Money>& target = opens ? sums.opening : sums.closing;
    // OPBD and PRCD may both be there; then they say the same.
    if (target && !(*target == *money))
        proof.contradict(balance.physicalLine, reason("balances_differ", balance.code));
    target = *money;
    if (!opens)
        sums.closingDate = balance.date;
}

void addCamtLine(CamtStatement& statement, const SettlementLine& line, bool isDebit, Proof& proof)
{
    const std::int64_t minor = line.gross->minor();
    CamtStatement::Sums& sums = statement.sums[std::string(line.gross->currency().code())];
    addTo(sums.moved, minor, proof);
    addTo(minor < 0 ? sums.debits : sums.credits, minor < 0 ? -minor : minor, proof);
    ++statement.entries;
    ++(isDebit ? statement.debits : statement.credits);
    if (const auto parts = sumOfParts(line); parts && !(*parts == *line.gross))
        proof.note(line.physicalLine, reason("camt_details_differ", line.gross->decimal(), parts->decimal()));
}

void proveCamt(const CamtStatement& statement, bool hasBalances, Proof& proof)
{
    if (statement.unread > 0)
        proof.contradict(statement.physicalLine, reason("entries_unreadable"));
    for (const auto& [code, sums] : statement.sums) {
        const std::string of = statement.account + " " + code;
        if (!sums.opening || !sums.closing) {
            if (hasBalances && (sums.opening || sums.closing))
                proof.partial(statement.physicalLine, reason("account_balance_missing", of,
                                                             sums.opening ? reason("closing") : reason("opening")));
            continue;
        }
        std::int64_t expected = sums.opening->minor();
        addTo(expected, sums.moved, proof);
        proof.checkMinor(statement.physicalLine, reason("closing_balance", of), sums.closing->minor(), expected,
                         sums.closing->currency().exponent());
    }
    // Sums of a summary have no currency: they are added up as decimals, so they are compared where there is one.
    const bool single = statement.sums.size() == 1;
    const std::string code = single ? statement.sums.begin()->first : "";
    const CamtStatement::Sums sums = single ? statement.sums.begin()->second : CamtStatement::Sums{};
    struct Part {
        Reason what;
        const CamtSummary& declared;
        std::int64_t count, sum;
    };
    std::int64_t both = sums.credits;
    addTo(both, sums.debits, proof);
    for (const Part& part : {Part{reason("entries"), statement.all, statement.entries, both},
                             Part{reason("credits"), statement.credit, statement.credits, sums.credits},
                             Part{reason("debits"), statement.debit, statement.debits, sums.debits}}) {
        if (const auto count = readCount(part.declared.count))
            proof.checkMinor(statement.summaryLine, reason("count_of", part.what), *count, part.count, 0);
        if (part.declared.sum.empty())
            continue;
        if (!single) {
            proof.unchecked(statement.summaryLine, reason("sum_without_currency", part.what));
            continue;
        }
        const auto declared = camtMoney({part.declared.sum, code}, "CRDT");
        if (!declared)
            proof.contradict(statement.summaryLine, reason("total_unreadable", declared.error()));
        else
            proof.checkMinor(statement.summaryLine, reason("sum_of", part.what), declared->minor(), part.sum,
                             declared->currency().exponent());
    }
}

} // namespace tekil::reconciliation

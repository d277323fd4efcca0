#include "core/reconciliation/readers/swift_fields.h"

#include "core/reconciliation/readers/common/date_rules.h"
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/number_rules.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>
#include <cstdlib>

namespace tekil::reconciliation {

namespace {

const NumberRules& swiftNumber()
{
    static const NumberRules rules{
        .decimal = ',', .grouping = {}, .tokens = {}, .leadingZeros = true, .openDecimals = true};
    return rules;
}

Error wrong(Reason what)
{
    return failure(ErrorCode::RequestInvalid, std::move(what));
}

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

std::string_view take(std::string_view& text, std::size_t count)
{
    const std::string_view out = text.substr(0, count);
    text.remove_prefix(out.size());
    return out;
}

// Months of thirty days: what banks that count interest so call 30 February is its last day.
Result<CivilDate> readDay(std::string_view text)
{
    auto time = readTime(text, std::string("yyMMdd"));
    if (time)
        return time->date;
    const std::string_view monthDay = text.size() == 6 ? text.substr(2) : std::string_view();
    if (monthDay != "0229" && monthDay != "0230")
        return time.error();
    time = readTime(std::string(text.substr(0, 4)) + "28", std::string("yyMMdd"));
    if (!time)
        return time.error();
    CivilDate date = time->date;
    if (exists({date.year, 2, 29}))
        date.day = 29;
    return date;
}

// The year of a day without one: next to the value date.
Result<CivilDate> besideDay(std::string_view monthDay, const CivilDate& value)
{
    std::optional<CivilDate> best;
    for (const int year : {value.year - 1, value.year, value.year + 1}) {
        const std::string text = std::to_string(year) + std::string(monthDay);
        const auto day = readTime(text, std::string("yyyyMMdd"));
        if (!day)
            continue;
        const auto distance = [&](const CivilDate& d) { return std::abs(daysSince1970(d) - daysSince1970(value)); };
        if (!best || distance(day->date) < distance(*best))
            best = day->date;
    }
    if (!best)
        return wrong(reason("swift_entry_date", monthDay));
    return *best;
}

// The digits and the comma of an amount.
std::string_view takeAmount(std::string_view& text)
{
    const std::size_t end = text.find_first_not_of("0123456789,");
    return take(text, end == std::string_view::npos ? text.size() : end);
}

// C, D, RC, RD → 1, -1, -1, 1; 0: none of them.
int takeMark(std::string_view& text, bool& reversal)
{
    reversal = text.starts_with("RC") || text.starts_with("RD");
    if (reversal)
        text.remove_prefix(1);
    const std::string_view mark = take(text, 1);
    const int sign = mark == "C" ? 1 : mark == "D" ? -1 : 0;
    return reversal ? -sign : sign;
}

} // namespace

Result<SwiftBalance> readSwiftBalance(std::string_view field)
{
    std::string_view text = trimmed(field);
    const std::string_view mark = take(text, 1);
    if (mark != "C" && mark != "D")
        return wrong(reason("swift_balance", field.substr(0, 40)));
    const auto day = readDay(take(text, 6));
    if (!day)
        return day.error();
    const auto currency = Currency::fromCode(take(text, 3));
    if (!currency)
        return currency.error();
    const auto amount = readMoney(text, swiftNumber(), *currency);
    if (!amount)
        return amount.error();
    if (amount->minor() < 0)
        return wrong(reason("swift_signed_balance"));
    return SwiftBalance{Money(mark == "D" ? -amount->minor() : amount->minor(), *currency), day->text()};
}

Result<SettlementLine> readSwiftEntry(std::string_view field, Currency currency, bool& isDebit)
{
    SettlementLine line;
    std::string_view text = field;
    const auto value = readDay(take(text, 6));
    if (!value)
        return value.error();
    line.valueDate = line.bookingDate = value->text();
    const std::string_view monthDay = text.substr(0, 4);
    if (monthDay.size() == 4 && std::all_of(monthDay.begin(), monthDay.end(), isDigit)) {
        const auto entry = besideDay(take(text, 4), *value);
        if (!entry)
            return entry.error();
        line.bookingDate = entry->text();
    } else if (monthDay == "    ") {
        text.remove_prefix(4);
    }
    bool reversal = false;
    const int sign = takeMark(text, reversal);
    if (sign == 0)
        return wrong(reason("swift_direction"));
    // The funds code is the third letter of the currency, and no part of the amount.
    if (!text.empty() && text.front() >= 'A' && text.front() <= 'Z')
        text.remove_prefix(1);
    const auto amount = readMoney(takeAmount(text), swiftNumber(), currency);
    if (!amount)
        return amount.error();
    line.gross = Money(sign * amount->minor(), currency);
    isDebit = sign < 0;
    const bool hasNoType = text.starts_with("    ");
    if (text.starts_with(' ') && !hasNoType) // some banks leave a blank here
        text.remove_prefix(1);
    const std::string_view type = take(text, 4);
    // N, F or S and a code; some banks write another letter there, or blanks in place of the code.
    const bool isType = !type.empty() && type.front() >= 'A' && type.front() <= 'Z'
                        && std::all_of(type.begin(), type.end(),
                                       [](char c) { return isDigit(c) || c == ' ' || (c >= 'A' && c <= 'Z'); });
    if (!hasNoType && (!isType || (type.size() < 4 && trimmed(type).size() > 1)))
        return wrong(reason("swift_transaction_type", type));
    line.providerType = std::string(reversal ? "R" : "") + std::string(type);
    const std::size_t bank = text.find("//");
    const std::string_view customer = trimmed(text.substr(0, bank));
    if (customer != "NONREF")
        line.refs.merchant = std::string(customer);
    if (bank != std::string_view::npos && trimmed(text.substr(bank + 2)) != "NONREF")
        line.refs.bank = std::string(trimmed(text.substr(bank + 2)));
    return line;
}

Result<SwiftSum> readSwiftSum(std::string_view field)
{
    std::string_view text = trimmed(field);
    const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
    const auto count = readCount(take(text, digits));
    const auto currency = Currency::fromCode(take(text, 3));
    if (!count || !currency)
        return wrong(reason("swift_count_and_sum", field.substr(0, 40)));
    const auto amount = readMoney(text, swiftNumber(), *currency);
    if (!amount)
        return amount.error();
    return SwiftSum{*count, *amount};
}

std::string endToEndIn(std::string_view narrative)
{
    std::string plain;
    for (const char c : narrative)
        if (c != '\n')
            plain += c;
    const auto between = [&plain](std::string_view from, std::string_view to) {
        const std::size_t at = plain.find(from);
        if (at == std::string::npos)
            return std::string();
        constexpr std::size_t kMost = 64;
        const std::string rest = plain.substr(at + from.size());
        return std::string(trimmed(rest.substr(0, std::min(rest.find(to), kMost))));
    };
    std::string found = between("EREF+", "?");
    if (found.empty())
        found = between("/EREF/", "/");
    return found == "NOTPROVIDED" ? std::string() : found;
}

} // namespace tekil::reconciliation

#include "core/reconciliation/readers/common/number_rules.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostDigits = 48; // longer is no amount in any currency

Error invalid(std::string_view text, Reason why)
{
    constexpr std::size_t kShown = 40;
    std::string shown(text.substr(0, kShown));
    return failure(ErrorCode::AmountInvalid, reason("amount_invalid", shown, std::move(why)));
}

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

// Takes a mark off the front of the text where one of them stands there.
bool take(std::string_view& text, const std::vector<std::string>& marks)
{
    for (const std::string& mark : marks) {
        if (!mark.empty() && text.starts_with(mark)) {
            text.remove_prefix(mark.size());
            return true;
        }
    }
    return false;
}

std::string_view withoutTokens(std::string_view text, const std::vector<std::string>& tokens)
{
    for (const std::string& token : tokens) {
        if (text.size() > token.size() && text.starts_with(token))
            return trimmed(text.substr(token.size()));
        if (text.size() > token.size() && text.ends_with(token))
            return trimmed(text.substr(0, text.size() - token.size()));
    }
    return text;
}

// Takes the sign off, false: below zero in two ways.
bool takeSign(std::string_view& text, const NumberRules& rules, bool& negative)
{
    int signs = 0;
    if (rules.parentheses && text.size() > 2 && text.front() == '(' && text.back() == ')') {
        text = trimmed(text.substr(1, text.size() - 2));
        ++signs;
        negative = true;
    }
    constexpr std::string_view kMinusSign = "\xE2\x88\x92"; // U+2212
    if (text.starts_with('-') || text.starts_with(kMinusSign)) {
        text.remove_prefix(text.front() == '-' ? 1 : kMinusSign.size());
        ++signs;
        negative = true;
    } else if (rules.leadingPlus && !text.empty() && text.front() == '+') {
        text.remove_prefix(1);
        ++signs;
    }
    if (rules.trailingMinus && !text.empty() && text.back() == '-') {
        text.remove_suffix(1);
        ++signs;
        negative = true;
    }
    return signs <= 1;
}

// The digits before the decimal mark, without grouping; false: groups are not of three digits.
bool takeWhole(std::string_view& text, const NumberRules& rules, std::string& digits)
{
    std::size_t group = 0;
    bool grouped = false;
    while (!text.empty()) {
        if (isDigit(text.front())) {
            digits += text.front();
            text.remove_prefix(1);
            ++group;
            continue;
        }
        std::string_view after = text;
        if (text.front() == rules.decimal || !take(after, rules.grouping))
            break;
        if (group == 0 || group > 3 || (grouped && group != 3))
            return false;
        grouped = true;
        group = 0;
        text = after;
    }
    return !digits.empty() && (!grouped || group == 3);
}

} // namespace

Result<std::string> plainDecimal(std::string_view cell, const NumberRules& rules)
{
    std::string_view text = withoutTokens(trimmed(cell), rules.tokens);
    if (text.empty())
        return invalid(cell, reason("number_empty"));
    if (text.size() > 2 * kMostDigits)
        return invalid(cell, reason("number_too_long"));
    bool negative = false;
    if (!takeSign(text, rules, negative))
        return invalid(cell, reason("number_two_signs"));
    std::string out;
    if (text.size() > 1 && text.front() == rules.decimal && isDigit(text[1]) && !rules.minorUnits)
        out = "0";
    else if (text.empty() || !isDigit(text.front()))
        return invalid(cell, reason("number_no_digit"));
    else if (!takeWhole(text, rules, out))
        return invalid(cell, reason("number_grouping"));
    const std::size_t first = out.find_first_not_of('0');
    if (out.size() > 1 && out.front() == '0') {
        if (!rules.leadingZeros)
            return invalid(cell, reason("number_leading_zero"));
        out.erase(0, first == std::string::npos ? out.size() - 1 : first);
    }
    if (!text.empty() && text.front() == rules.decimal && !rules.minorUnits) {
        text.remove_prefix(1);
        std::string decimals;
        while (!text.empty() && isDigit(text.front())) {
            decimals += text.front();
            text.remove_prefix(1);
        }
        if (decimals.empty() && !rules.openDecimals)
            return invalid(cell, reason("number_no_decimals"));
        if (!decimals.empty())
            out += "." + decimals;
    }
    if (rules.exponent && text.size() > 1 && (text.front() == 'e' || text.front() == 'E')) {
        std::string_view power = text.substr(1);
        if (power.front() == '+' || power.front() == '-')
            power.remove_prefix(1);
        if (power.empty() || power.size() > 3 || !std::all_of(power.begin(), power.end(), isDigit))
            return invalid(cell, reason("number_exponent"));
        out += text;
        text = {};
    }
    if (!text.empty())
        return invalid(cell, reason("number_character"));
    if (out.size() > kMostDigits)
        return invalid(cell, reason("number_too_long"));
    return negative ? "-" + out : out;
}

Result<Money> readMoney(std::string_view text, const NumberRules& rules, Currency currency)
{
    const auto decimal = plainDecimal(text, rules);
    if (!decimal)
        return decimal.error();
    const auto minor = rules.impliedDecimals > 0
                           ? minorFromDecimal(*decimal + "e-" + std::to_string(rules.impliedDecimals),
                                              currency.exponent())
                           : minorFromDecimal(*decimal, rules.minorUnits ? 0 : currency.exponent());
    if (!minor) {
// The text is a valid decimal, so it can only be too large or too precise.
        const ErrorCode code = minor.error().code;
        Reason why = code == ErrorCode::AmountOverflow ? reason("amount_overflow") : reason("amount_too_precise");
        return failure(code, reason("amount_not_in_currency", trimmed(text), currency.code(), std::move(why)));
    }
    // The lowest int64 has no counterpart, and no file has it.
    if (*minor == INT64_MIN)
        return failure(ErrorCode::AmountOverflow, reason("amount_overflow"));
    return Money(*minor, currency);
}

Result<Money> readRounded(std::string_view text, const NumberRules& rules, Currency currency, std::int64_t* remainder)
{
    auto exact = readMoney(text, rules, currency);
    if (exact || !rules.fractions || rules.minorUnits || rules.impliedDecimals > 0
        || exact.error().code != ErrorCode::AmountInvalid)
        return exact;
    constexpr int kMoreDecimals = 8;
    constexpr std::int64_t kWhole = 100'000'000;
    const auto decimal = plainDecimal(text, rules);
    const auto parts = decimal ? minorFromDecimal(*decimal, currency.exponent() + kMoreDecimals)
                               : Result<std::int64_t>(decimal.error());
    if (!parts)
        return exact;
    const std::int64_t rest = *parts % kWhole;
    const std::int64_t carry = rest >= kWhole / 2 ? 1 : rest <= -kWhole / 2 ? -1 : 0;
    if (remainder)
        *remainder = rest - carry * kWhole;
    return Money(*parts / kWhole + carry, currency);
}

std::optional<std::int64_t> readCount(std::string_view text)
{
    constexpr std::size_t kMostCountDigits = 12;
    text = trimmed(text);
    if (text.empty() || text.size() > kMostCountDigits || !std::all_of(text.begin(), text.end(), isDigit))
        return std::nullopt;
    std::int64_t value = 0;
    for (const char c : text)
        value = value * 10 + (c - '0');
    return value;
}

} // namespace tekil::reconciliation

#include "core/reconciliation/readers/number_format.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/csv_columns.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

Reason nameOfDecimal(char mark)
{
    return mark == ',' ? reason("comma") : reason("point");
}

// "85,00 USD" without its currency, which must be the row's.
Result<std::string_view> withoutCurrency(std::string_view text, Currency currency)
{
    const std::size_t first = std::min(text.find_first_of("0123456789+-(.,"), text.find("\xE2\x88\x92")),
                      last = text.find_last_of("0123456789-)");
    if (first == std::string_view::npos || last == std::string_view::npos || last < first
        || (first == 0 && last + 1 == text.size()))
        return text;
    const std::string_view affix = trimmed(first > 0 ? text.substr(0, first) : text.substr(last + 1));
    const auto named = currencyOfValue(affix);
    // Many currencies are written "$".
    if (!named || (affix == "$" && !(*named == currency)))
        return text;
    if (!(*named == currency))
        return failure(ErrorCode::CurrencyInvalid,
                       reason("currency_contradicts_row", inQuotes(text), named->code(), currency.code()));
    return trimmed(first > 0 ? text.substr(first) : text.substr(0, last + 1));
}

} // namespace

NumberFormat::NumberFormat(const Profile& profile, bool resaved)
    : m_own(profile.number), m_other(profile.number), m_typed(profile.number),
      m_mayChange(profile.number.anyDecimal || (profile.detectFormats && resaved)),
      m_checksAmbiguity(profile.detectFormats), m_checksCurrency(!profile.asReleased),
      m_groups(!profile.number.grouping.empty())
{
    m_other.decimal = m_own.decimal == ',' ? '.' : ',';
    m_other.grouping = {std::string(1, m_own.decimal)};
    if (profile.detectFormats && !profile.number.minorUnits) {
        m_own.grouping.emplace_back(1, m_other.decimal);
        // What a spreadsheet's number formats add, and no source uses for anything else.
        for (NumberRules* rules : {&m_own, &m_other}) {
            rules->grouping.insert(rules->grouping.end(), {" ", "\xC2\xA0", "\xE2\x80\xAF", "'"});
            rules->parentheses = rules->trailingMinus = rules->leadingPlus = true;
        }
    }
    m_typed.decimal = '.';
    m_typed.grouping.clear();
    m_typed.leadingZeros = true;
}

void NumberFormat::decide(std::string_view text, Currency currency, const CellPlace& place)
{
    const auto own = plainDecimal(text, m_own), other = plainDecimal(text, m_other);
    if (own && !other) {
        m_use = Use::Own;
    } else if (!own && other && m_mayChange && !m_ambiguity) {
        m_use = Use::Other;
    } else if (own && other && *own != *other && !m_ambiguity) {
        // In a file with its source's separator, only a form that the source does not write is suspect: three decimals
        // in a currency that has two, or grouping.
        const bool hasDecimals = own->find('.') != std::string::npos;
        const bool isOdd = m_checksAmbiguity && (hasDecimals ? m_groups && currency.exponent() < 3 : !m_groups);
        if (m_mayChange || isOdd)
            m_ambiguity = Ambiguity{place, reason("amount_ambiguous", inQuotes(text), *own, *other)};
    }
}

Result<Money> NumberFormat::read(std::string_view text, bool isTyped, Currency currency, const CellPlace& place,
                                 std::int64_t* remainder)
{
    const auto by = [&](const NumberRules& rules) {
        return remainder ? readRounded(text, rules, currency, remainder) : readMoney(text, rules, currency);
    };
    if (m_checksCurrency || isTyped) {
        const auto bare = withoutCurrency(text, currency);
        if (!bare)
            return bare.error();
        text = *bare;
    }
    if (isTyped) {
        auto amount = by(m_typed);
        if (amount || !hasCode(reasonOf(amount.error()), "amount_too_precise"))
            return amount;
        return failure(amount.error().code, reason("amount_hidden_decimals", amount.error()));
    }
    if (m_use == Use::Undecided && text.find_first_of(".,") != std::string_view::npos)
        decide(text, currency, place);
    const NumberRules& rules = m_use == Use::Other ? m_other : m_own;
    const NumberRules& rival = m_use == Use::Other ? m_own : m_other;
    auto amount = by(rules);
    if (amount || plainDecimal(text, rules) || !plainDecimal(text, rival))
        return amount;
    return failure(ErrorCode::AmountInvalid, reason("amount_other_separator", inQuotes(text),
                                                    nameOfDecimal(rival.decimal), nameOfDecimal(rules.decimal)));
}

} // namespace tekil::reconciliation

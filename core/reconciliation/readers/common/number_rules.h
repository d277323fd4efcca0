// How one source writes numbers. A cell that breaks its source's rules is refused; nothing is guessed from a cell.
#pragma once

#include "core/base/money.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

struct NumberRules {
    char decimal = '.';
    std::vector<std::string> grouping = {}; // marks between groups of three digits, UTF-8; none: no grouping
    std::vector<std::string> tokens = {};   // currency signs that may stand before or after: "TL", "₺"
    bool trailingMinus = false;        // "1-"
    bool parentheses = false;          // "(1)" is below zero
    bool leadingPlus = false;
    bool leadingZeros = false;
    bool exponent = false;     // "0E-8"
    bool minorUnits = false;   // whole numbers of minor units
    bool openDecimals = false; // "800," is a number
    bool fractions = false;    // costs and net amounts have parts of a minor unit, and are rounded
    bool anyDecimal = false; // a file may use either decimal separator throughout
    int impliedDecimals = 0; // whole numbers with so many decimals in every currency
};

// The number as the decimal text of core/base/money. AmountInvalid, and why.
Result<std::string> plainDecimal(std::string_view text, const NumberRules& rules);

// The cell as money of that currency.
Result<Money> readMoney(std::string_view text, const NumberRules& rules, Currency currency);

// A cost or a net amount: where the rules allow parts of a minor unit it is rounded to the nearest, halves away from
// zero.
// `remainder` receives what rounding removed, in 10^-8 of a minor unit.
Result<Money> readRounded(std::string_view text, const NumberRules& rules, Currency currency,
                          std::int64_t* remainder = nullptr);

// A whole number from 0 to 10^12: counts, instalments.
std::optional<std::int64_t> readCount(std::string_view text);

} // namespace tekil::reconciliation

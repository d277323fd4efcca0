// The fields of MT940 and MT942 that hold money: balances, statement lines, sums. Pure.
#pragma once

#include "core/reconciliation/readers/common/settlement_line.h"

#include <string_view>

namespace tekil::reconciliation {

struct SwiftBalance {
    Money amount; // a debit is below zero
    std::string date;
};

// :60F: :62M: …: C031002PLN40000,00
Result<SwiftBalance> readSwiftBalance(std::string_view text);

// :61: 0310201020C20000,00FMSCNONREF//8327000090031789, without its supplementary lines. A reversal of a credit (RC) is
// a debit. The entry date has no year: it is the one next to the value date.
Result<SettlementLine> readSwiftEntry(std::string_view text, Currency currency, bool& isDebit);

struct SwiftSum {
    std::int64_t count = 0;
    Money amount;
};

// :90D: :90C: 3PLN0,03
Result<SwiftSum> readSwiftSum(std::string_view text);

// The reference behind EREF in a narrative, structured (?20EREF+X) or not (/EREF/X/); "": none.
std::string endToEndIn(std::string_view narrative);

} // namespace tekil::reconciliation

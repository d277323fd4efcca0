// An own shop's end of March 2024, with a payout that leaves Stripe on the 31st and reaches the bank on 2 April.
#pragma once

#include "tests/db/books/accounting/card_shop.h"

#include <string>

namespace tekil::test {

//   29 March  a sale of 100.00, with a fee of 3.00
//   30 March  sales of 500.00 and 300.00, with fees of 15.00 and 9.00; a reserve of 50.00; payout po_550001 of 97.00
//   31 March  its deposit; a refund of 40.00; a dispute of 100.00, with a fee of 20.00; payout po_550002 of 400.00
//    1 April  a sale of 70.00, with a fee of 2.00
//    2 April  the deposit of po_550002
class ShopMonth {
public:
    ShopMonth();

    void closeUntil(const std::string& lastDay); // the first close is of 30 March
    // Works as an engine does, in steps of one entry. Returns their number.
    int sumClosedDays() const;

    // "figure amount" for each figure that is not zero. `kind` is provider or merchant.
    std::string report(const std::string& kind, const std::string& first, const std::string& last) const;
    std::string ownerArguments(const std::string& kind) const; // of console.period_report
    // The first cell that an operator reads, or the error.
    std::string read(const std::string& statement) const;

    Treasury tekil;
    CardShop shop{tekil};

private:
    void payOut(const std::string& reference, const std::string& amount, int daysToArrive);
};

} // namespace tekil::test

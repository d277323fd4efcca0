// Settlement lines, provider events and approved bookings for a Completed payment of 351.00 TRY, invoice "1", reference
// CAP-1.
#pragma once

#include "core/base/json.h"
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/settlement_books.h"

namespace tekil::test {

class BookingFixture {
protected:
    std::unique_ptr<ActionDesk> m_desk;

    // Without the cases of suspense and debts, which verify holds equal to those balances.
    std::string openCases() const;

    // Books the oldest open case that can be booked. Returns the posted entries if they equal the preview.
    std::string book();

    BankLine line(const std::string& reference, std::int64_t amountMinor) const;
    void settle(const std::vector<BankLine>& lines);
    void apply();

    void closeCase();

    enum class Names { Both, Itself, Payment };
    void push(const std::string& status, const std::string& reference, const std::string& amount,
              Names names = Names::Both);
    // Returns the event's id.
    std::string store(const std::string& body);

    void reset();
};

} // namespace tekil::test

// A seeded database with a Completed payment of 100.00, and refunds driven by the engine's own statements.
#pragma once

#include "tests/db/payments/books.h"

namespace tekil::test {

struct RefundAnswer {
    std::string proof = "captured";
    std::optional<std::string> reference = "BNK-1";
    std::optional<std::string> code = {};
    std::optional<std::int64_t> httpStatus = 200;
    bool asked = false;
    std::optional<std::string> body = {};
    std::optional<std::int64_t> sentAfterUs = {};
    bool sentLate = false;
};

class RefundBooks : public Books {
public:
    explicit RefundBooks(std::int64_t paidMinor = 10'000);

    // A payment that was captured.
    Wanted pay(const std::string& invoice, std::int64_t amountMinor);

    std::string start(Uuid refund, std::int64_t amountMinor);
    static std::string startWith(db::Connection& connection, Uuid refund, Uuid payment, std::int64_t amountMinor);

    db::Rows takeDue();
    // The lease's epoch; 0: nothing was due, or something else.
    std::int64_t take(Uuid refund);
    // The attempt's number; 0: none was opened.
    std::int64_t open(Uuid refund, std::int64_t epoch);
    // The refund's lease after an attempt was opened under it, as it is while the provider is spoken to.
    std::int64_t send(Uuid refund);
    // "done Completed"
    std::string end(Uuid refund, std::int64_t epoch, const RefundAnswer& answer = {},
                    std::optional<std::int64_t> attempt = 1);
    // From its start to its end by this proof.
    std::string refundWhole(Uuid refund, std::int64_t amountMinor, const RefundAnswer& answer = {});

    void makeDue(Uuid refund) const;
    std::string refundStatus(Uuid refund) const;
    // Of the payment: "held/given back".
    std::string givenBack() const;
    // Of the merchant's collection account: "available/reserved".
    std::string collected() const;
    std::string reversals() const;

    // Complaints of the bookkeeper and of tekil.verify; "" where the books hold.
    std::string complaints();

    Wanted paid;
};

} // namespace tekil::test

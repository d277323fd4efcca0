// A seeded database with a Completed payment of 100.00, and refunds driven by the engine's own statements.
#pragma once

#include "tests/db/payments/books.h"

namespace tekil::test {

struct RefundAnswer {
    std::string proof = "refunded";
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
    explicit RefundBooks(std::int64_t paidMinor = 10'000) : Books(1'000'000) { paid = pay("1", paidMinor); }

    // A payment that was captured.
    Wanted pay(const std::string& invoice, std::int64_t amountMinor)
    {
        const Wanted wanted = sent(invoice, amountMinor);
        if (finish({.id = wanted.id, .proof = "captured", .reference = "CAP-" + invoice}) != "done")
            qFatal("payment %s cannot be captured", invoice.c_str());
        return wanted;
    }

    std::string start(Uuid refund, std::int64_t amountMinor) { return startWith(engine, refund, paid.id, amountMinor); }
    static std::string startWith(db::Connection& connection, Uuid refund, Uuid payment, std::int64_t amountMinor)
    {
        db::Params params;
        params.add(refund).add(payment).add(amountMinor).add("goods came back").add("finance1").addNull();
        return std::string(must(connection.run(sql::refunds::start, params)).text(0, 0));
    }

    // The lease's epoch; 0: nothing was due, or something else.
    std::int64_t take(Uuid refund)
    {
        db::Params params;
        params.add(instance).add("30 s").add(std::vector<Uuid>{}).add(100);
        const db::Rows rows = must(engine.run(sql::refunds::take, params));
        for (int row = 0; row < rows.count(); ++row)
            if (rows.uuid(row, 0) == refund)
                return rows.int64(row, 1);
        return 0;
    }
    // The attempt's number; 0: none was opened.
    std::int64_t open(Uuid refund, std::int64_t epoch)
    {
        db::Params params;
        params.add(refund).add(epoch).add("{\"body\":1}").add(instance).add("30 s").add("500 ms").addNull();
        const db::Rows rows = must(engine.run(sql::refunds::openAttempt, params));
        return rows.count() == 0 ? 0 : rows.optionalInt64(0, 0).value_or(0);
    }
    // The refund's lease after an attempt was opened under it, as it is while the provider is spoken to.
    std::int64_t send(Uuid refund)
    {
        makeDue(refund);
        const std::int64_t epoch = take(refund);
        if (epoch == 0 || open(refund, epoch) == 0)
            qFatal("the refund cannot be sent");
        return epoch;
    }
    // "done Completed"
    std::string end(Uuid refund, std::int64_t epoch, const RefundAnswer& answer = {},
                    std::optional<std::int64_t> attempt = 1)
    {
        db::Params params;
        params.add(refund).add(epoch).add(attempt).add(answer.proof).add(answer.reference).add(answer.code);
        params.add(answer.httpStatus)
            .add(answer.body)
            .add(instance)
            .add(answer.asked)
            .add(answer.sentAfterUs)
            .add(answer.sentLate);
        const db::Rows rows = must(engine.run(sql::refunds::finish, params));
        return std::string(rows.text(0, 0)) + " " + std::string(rows.text(0, 1));
    }
    // From its start to its end by this proof.
    std::string refundWhole(Uuid refund, std::int64_t amountMinor, const RefundAnswer& answer = {})
    {
        if (const std::string started = start(refund, amountMinor); started != "started")
            return started;
        return end(refund, send(refund), answer);
    }

    void makeDue(Uuid refund) const
    {
        sql("update tekil.refund set locked_until = clock_timestamp() - interval '1 s' where refund_id = '"
            + refund.text() + "'");
    }
    std::string refundStatus(Uuid refund) const
    {
        return sql("select status from tekil.refund where refund_id = '" + refund.text() + "'");
    }
    // Of the payment: "held/given back".
    std::string givenBack() const
    {
        return sql("select refund_held_minor || '/' || refunded_minor from tekil.payment where operation_id = '"
                   + paid.id.text() + "'");
    }
    // Of the merchant's collection account: "available/reserved".
    std::string collected() const
    {
        return sql("select available_minor || '/' || reserved_minor from tekil.account where purpose = 'collection'");
    }
    std::string reversals() const
    {
        return sql("select count(*) from tekil.ledger_transaction where kind = 'reversal'");
    }

    // Complaints of the bookkeeper and of tekil.verify; "" where the books hold.
    std::string complaints()
    {
        std::string all = judge();
        for (const auto& check : must(ledger::verify(engine)))
            for (const auto& problem : check.problems)
                all += check.name + ": " + problem.subject + " " + problem.what + "\n";
        return all;
    }

    Wanted paid;
};

} // namespace tekil::test

#include "tests/db/payments/refunds/refund_books.h"

namespace tekil::test {

RefundBooks::RefundBooks(std::int64_t paidMinor) : Books(1'000'000)
{
    paid = pay("1", paidMinor);
}

Wanted RefundBooks::pay(const std::string& invoice, std::int64_t amountMinor)
{
    const Wanted wanted = sent(invoice, amountMinor);
    if (finish({.id = wanted.id, .proof = "captured", .reference = "CAP-" + invoice}) != "done")
        qFatal("payment %s cannot be captured", invoice.c_str());
    return wanted;
}

std::string RefundBooks::start(Uuid refund, std::int64_t amountMinor)
{
    return startWith(engine, refund, paid.id, amountMinor);
}

std::string RefundBooks::startWith(db::Connection& connection, Uuid refund, Uuid payment, std::int64_t amountMinor)
{
    static constexpr sql::Statement kStart{
        "test.start_refund", "select tekil.start_refund($1, $2, $3, 'goods came back', 'finance1', null)"};
    return std::string(must(connection.run(kStart, db::Params().add(refund).add(payment).add(amountMinor))).text(0, 0));
}

db::Rows RefundBooks::takeDue()
{
    return must(engine.run(sql::leases::takeOver,
                           db::Params().add(instance).add("30 s").add(100).add("{}").add("{}").add("{}")));
}

std::int64_t RefundBooks::take(Uuid refund)
{
    const db::Rows rows = takeDue();
    for (int row = 0; row < rows.count(); ++row)
        if (rows.uuid(row, 0) == refund)
            return rows.int64(row, 1);
    return 0;
}

std::int64_t RefundBooks::open(Uuid refund, std::int64_t epoch)
{
    db::Params params;
    params.add(std::vector{refund}).add(std::vector{epoch}).add(std::vector<std::string>{"{\"body\":1}"}).add(instance);
    const db::Rows rows = must(
        engine.run(sql::operations::openAttempts, params.add("30 s").add("500 ms").addNull().addNull()));
    return rows.count() == 0 ? 0 : rows.optionalInt64(0, 1).value_or(0);
}

std::int64_t RefundBooks::send(Uuid refund)
{
    makeDue(refund);
    const std::int64_t epoch = take(refund);
    if (epoch == 0 || open(refund, epoch) == 0)
        qFatal("the refund cannot be sent");
    return epoch;
}

std::string RefundBooks::end(Uuid refund, std::int64_t epoch, const RefundAnswer& answer,
                             std::optional<std::int64_t> attempt)
{
    db::Params params;
    params.add(std::vector{refund}).add(std::vector{epoch}).add(std::vector{attempt}).add(std::vector{answer.proof});
    params.add(std::vector{answer.reference}).add(std::vector{answer.code}).add(std::vector{answer.httpStatus});
    params.add(std::vector{answer.body}).add(instance).add(std::vector{answer.asked});
    const db::Rows rows = must(
        engine.run(sql::operations::finish,
                   params.add(std::vector{answer.sentAfterUs}).add(std::vector{answer.sentLate}).add("{}")));
    return std::string(rows.text(0, 1)) + " " + std::string(rows.text(0, 2));
}

std::string RefundBooks::refundWhole(Uuid refund, std::int64_t amountMinor, const RefundAnswer& answer)
{
    if (const std::string started = start(refund, amountMinor); started != "started")
        return started;
    return end(refund, send(refund), answer);
}

void RefundBooks::makeDue(Uuid refund) const
{
    sql("update tekil.idempotency_record set locked_until = clock_timestamp() - interval '1 s' where operation_id "
        "= '"
        + refund.text() + "'");
}

std::string RefundBooks::refundStatus(Uuid refund) const
{
    return sql("select status from tekil.refund where refund_id = '" + refund.text() + "'");
}

std::string RefundBooks::givenBack() const
{
    return sql("select refund_held_minor || '/' || refunded_minor from tekil.payment where operation_id = '"
               + paid.id.text() + "'");
}

std::string RefundBooks::collected() const
{
    return sql("select available_minor || '/' || reserved_minor from tekil.account where purpose = 'collection'");
}

std::string RefundBooks::reversals() const
{
    return sql("select count(*) from tekil.ledger_transaction where kind = 'reversal'");
}

std::string RefundBooks::complaints()
{
    std::string all = judge();
    for (const auto& check : must(ledger::verify(engine)))
        for (const auto& problem : check.problems)
            all += check.name + ": " + problem.subject + " " + problem.what + "\n";
    return all;
}

} // namespace tekil::test

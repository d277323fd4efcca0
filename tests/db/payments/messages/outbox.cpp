#include "tests/db/payments/messages/outbox.h"

namespace tekil::test {

Outbox::Outbox() : Books(100'000'000) {}

db::Connection Outbox::connect() const
{
    return must(db::Connection::open(database.dsn(), jobs::batchSettings("test")));
}

Uuid Outbox::complete(bool viaUnknown)
{
    const Uuid id = sent(std::to_string(++m_invoices), 100).id;
    if (viaUnknown)
        finish({.id = id, .proof = "unknown", .httpStatus = std::nullopt});
    finish({.id = id, .proof = "captured", .reference = "r" + std::to_string(m_invoices)});
    return id;
}

Uuid Outbox::queue()
{
    const std::string invoice = std::to_string(++m_invoices);
    const Wanted wanted{.key = "key-" + invoice, .invoice = invoice, .amountMinor = 100};
    claim({wanted});
    const std::vector<Uuid> ids{wanted.id};
    must(engine.run(sql::operations::acceptQueued, db::Params()
                                                       .add(ids)
                                                       .add(std::vector<std::int64_t>{1})
                                                       .add(instance)
                                                       .add(ids)
                                                       .add("1 hour")
                                                       .add("payment")
                                                       .add("{}")));
    return wanted.id;
}

std::string Outbox::count(const std::string& rows) const
{
    return sql("select count(*) from tekil." + rows);
}

void Outbox::drain()
{
    messages::Relay relay(messages::makePostgresBroker()->publisher(), [] {});
    db::Connection connection = connect();
    if (!stepUntil([&] { must(relay.step(connection)); }, [&] { return count("outbox_message") == "0"; }))
        qFatal("the outbox does not drain");
}

std::string of(Uuid payment)
{
    return " where operation_id = '" + payment.text() + "'";
}

} // namespace tekil::test

// Payments with their messages, and connections with the settings of the engine's jobs.
#pragma once

#include "core/jobs/job_connection.h"
#include "core/messages/postgres_broker.h"
#include "core/messages/relay.h"
#include "tests/db/payments/books.h"

#include <thread>

namespace tekil::test {

// Calls `step` until `done` holds, for at most 20 s.
template <class Step, class Done>
bool stepUntil(Step step, Done done)
{
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (!done()) {
        if (std::chrono::steady_clock::now() > end)
            return false;
        step();
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    return true;
}

class Outbox : public Books {
public:
    Outbox() : Books(100'000'000) {}

    db::Connection connect() const { return must(db::Connection::open(database.dsn(), jobs::batchSettings("test"))); }

    // Writes PaymentRequested and PaymentCompleted, with PaymentUnknown between them if asked.
    Uuid complete(bool viaUnknown = false)
    {
        const Uuid id = sent(std::to_string(++m_invoices), 100).id;
        if (viaUnknown)
            finish({.id = id, .proof = "unknown", .httpStatus = std::nullopt});
        finish({.id = id, .proof = "captured", .reference = "r" + std::to_string(m_invoices)});
        return id;
    }

    // Accepts a payment as --dispatch queue does.
    Uuid queue()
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

    std::string count(const std::string& rows) const { return sql("select count(*) from tekil." + rows); }

    // Relays everything through the PostgreSQL broker.
    void drain()
    {
        messages::Relay relay(messages::makePostgresBroker()->publisher(), [] {});
        db::Connection connection = connect();
        if (!stepUntil([&] { must(relay.step(connection)); }, [&] { return count("outbox_message") == "0"; }))
            qFatal("the outbox does not drain");
    }

private:
    int m_invoices = 0;
};

inline std::string of(Uuid payment)
{
    return " where operation_id = '" + payment.text() + "'";
}

} // namespace tekil::test

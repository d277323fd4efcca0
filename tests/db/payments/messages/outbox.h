// Payments with their messages, and connections with the settings of the engine's jobs.
#pragma once

#include "core/jobs/job_connection.h"
#include "core/payments/outbox/postgres_broker.h"
#include "core/payments/outbox/relay.h"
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
    Outbox();

    db::Connection connect() const;

    // Writes PaymentRequested and PaymentCompleted, with PaymentUnknown between them if asked.
    Uuid complete(bool viaUnknown = false);

    // Accepts a payment as --dispatch queue does.
    Uuid queue();

    std::string count(const std::string& rows) const;

    // Relays everything through the PostgreSQL broker.
    void drain();

private:
    int m_invoices = 0;
};

std::string of(Uuid payment);

} // namespace tekil::test

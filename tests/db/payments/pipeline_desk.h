// The pipeline itself in the test's process, with a simulated bank, on a database of the test's own: payments are
// submitted as the HTTP door submits them.
#pragma once

#include "app/sandbox/bank.h"
#include "core/payments/pipeline/pipeline.h"
#include "core/payments/requests/request.h"
#include "tests/db/payments/books.h"

#include <future>
#include <memory>
#include <string>
#include <vector>

namespace tekil::test {

using operations::Response;

struct Order {
    std::string invoice;
    std::int64_t amountMinor = 100;
    std::optional<std::int64_t> account = {}; // the merchant's default
    std::string key = {}; // "key-" and the invoice where empty
};

// One engine's pipeline on somebody's books.
class Till {
public:
    Till(const Books& books, std::string dsn, std::size_t maxInFlight = 10'000, std::size_t stepWorkers = 1,
         std::chrono::milliseconds lockWait = operations::Options().lockWait);
    ~Till();

    void stop();
    std::future<Response> submit(const Order& order);
    Response pay(const Order& order);
    std::vector<Response> payAtOnce(const std::vector<Order>& orders);
    operations::Pipeline& pipeline() { return m_pipeline; }

private:
    static constexpr std::chrono::seconds kQueueTarget{5}; // a busy machine must not count as overload

    std::int64_t m_merchant;
    http::Loop m_loop{{.name = "till", .threads = 1}};
    providers::ProviderRegistry m_providers{m_loop};
    operations::Pipeline m_pipeline;
};

// Books, a bank and the first till.
class Desk {
public:
    explicit Desk(std::int64_t balanceMinor);
    ~Desk();

    // Polls a statement until it gives this text.
    bool becomes(const std::string& statement, const std::string& text) const;
    // How many batches wrote this kind of event: the rows of one have one instant.
    std::int64_t batches(const std::string& kind) const;
    std::int64_t account(std::int64_t balanceMinor);
    // Makes statements on a table fail: `raise` is the body of a row trigger, as a fault of the server's would come.
    void breakTable(const std::string& table, const std::string& when, const std::string& raise) const;
    void mendTable(const std::string& table) const;

    Books books;

private:
    http::Loop m_bankLoop{{.name = "bank", .threads = 1}};

public:
    std::unique_ptr<sandbox::Bank> bank;
    std::unique_ptr<Till> till;
};

} // namespace tekil::test

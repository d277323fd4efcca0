#include "tests/db/payments/pipeline_desk.h"

namespace tekil::test {

Till::Till(const Books& books, std::string dsn, std::size_t maxInFlight, std::size_t stepWorkers,
           std::chrono::milliseconds lockWait)
    : m_merchant(books.merchant), m_pipeline(m_loop, m_providers,
                                             {.dsn = std::move(dsn),
                                              .instance = Uuid::next(),
                                              .admission = {.maxInFlight = maxInFlight,
                                                            .target = kQueueTarget,
                                                            .burst = kQueueTarget * 2,
                                                            .longest = kQueueTarget * 4},
                                              .stepWorkers = stepWorkers,
                                              .lockWait = lockWait})
{
}

Till::~Till()
{
    stop();
}

void Till::stop()
{
    m_loop.stop();
    m_pipeline.stop();
}

std::future<Response> Till::submit(const Order& order)
{
    auto promise = std::make_shared<std::promise<Response>>();
    payments::PaymentRequest request{.invoiceId = order.invoice,
                                     .amount = Money(order.amountMinor, must(Currency::fromCode("TRY"))),
                                     .accountId = order.account,
                                     .customerId = {},
                                     .paymentType = {},
                                     .description = {},
                                     .provider = {}};
    const Sha256 hash = payments::canonicalHash(request);
    m_pipeline.submit({.merchantId = m_merchant,
                       .key = order.key.empty() ? "key-" + order.invoice : order.key,
                       .request = std::move(request),
                       .hash = hash,
                       .wait = std::chrono::seconds(60),
                       .onResponse = [promise](Response answer) { promise->set_value(std::move(answer)); }});
    return promise->get_future();
}

Response Till::pay(const Order& order)
{
    return submit(order).get();
}

std::vector<Response> Till::payAtOnce(const std::vector<Order>& orders)
{
    std::vector<std::future<Response>> waiting;
    for (const Order& order : orders)
        waiting.push_back(submit(order));
    std::vector<Response> answers;
    for (auto& one : waiting)
        answers.push_back(one.get());
    return answers;
}

Desk::Desk(std::int64_t balanceMinor) : books(balanceMinor), bank(must(sandbox::Bank::start(m_bankLoop, {})))
{
    books.sql("update tekil.provider set timeout_ms = 120000, base_url = '" + bank->url() + "'");
    till = std::make_unique<Till>(books, books.database.dsn());
}

Desk::~Desk()
{
    till.reset();
    m_bankLoop.stop();
}

bool Desk::becomes(const std::string& statement, const std::string& text) const
{
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
    while (books.sql(statement) != text) {
        if (std::chrono::steady_clock::now() > end)
            return false;
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return true;
}

std::int64_t Desk::batches(const std::string& kind) const
{
    return std::stoll(books.sql("select count(distinct at) from tekil.key_history where kind = '" + kind + "'"));
}

std::int64_t Desk::account(std::int64_t balanceMinor)
{
    const std::int64_t id = openCustomerAccount(books.owner, "TRY", "Another payer");
    if (!ledger::fundAccount(books.owner, Uuid::next(), id, balanceMinor, "test"))
        qFatal("the account cannot be funded");
    books.sql("insert into tekil.merchant_account values (" + std::to_string(books.merchant) + ", " + std::to_string(id)
              + ")");
    return id;
}

void Desk::breakTable(const std::string& table, const std::string& when, const std::string& raise) const
{
    books.sql("create schema if not exists fault; grant usage on schema fault to tekil_engine;"
              "create sequence if not exists fault.hits; grant usage on sequence fault.hits to tekil_engine;"
              "create or replace function fault.raise() returns trigger language plpgsql as $f$ begin "
              + raise + "; return new; end $f$; create trigger aa_fault " + when + " on " + table
              + " for each row execute function fault.raise()");
}

void Desk::mendTable(const std::string& table) const
{
    books.sql("drop trigger aa_fault on " + table);
}

} // namespace tekil::test

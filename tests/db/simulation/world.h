// One seed of the simulation: a merchant, a provider, engines and operators, on Tekil's real routines. See README.md.
#pragma once

#include "core/recovery/event_worker.h"
#include "tests/db/outgoing/treasury.h"
#include "tests/db/simulation/model.h"

#include <stdexcept>

namespace tekil::test::simulation {

// A database with its sessions. Seeds share one, because each has its own parties and leaves nothing open.
struct Installation : Treasury {
    Installation() = default;
    Installation(const Installation&) = delete;
    Installation& operator=(const Installation&) = delete;
    ~Installation() override { lane.stop(); }

    db::Connection superuser = connectTo(books.database, "postgres");
    jobs::ChoreLane lane{{.name = "events", .dsn = books.database.dsn()}};
    recovery::EventWorker events{lane, books.instance, context.options.secretsKey};
};

struct Violation : std::runtime_error {
    using std::runtime_error::runtime_error;
};

class World {
public:
    World(Installation& tekil, std::uint64_t seed);
    void run(); // throws a Violation
    const std::string& steps() const { return m_steps; }

private:
    using Row = std::vector<std::string>;

    // An engine's work on an operation. It may go on after another engine has taken the lease.
    struct Call {
        enum class Next : std::uint8_t { Accept, Open, Arrive, Finish };
        Item* item = nullptr;
        std::int64_t epoch = 1;
        Next next = Next::Accept;
        int attempt = 0;
        operations::Outcome outcome = {};
        std::optional<Report> report = {};
    };
    struct Request {
        OperationPtr operation;
        std::string response = {}; // the first final one
    };

    // world.cpp
    void step();
    void interfere(const Item& outgoing);
    void calmDown();
    void note(const std::string& step) { m_steps += step + "\n"; }
    static void require(bool holds, const std::string& otherwise);
    static std::vector<Row> rowsOf(const Result<db::Rows>& result);
    std::vector<Row> rows(const std::string& query) { return rowsOf(m_tekil.superuser.exec(query)); }
    std::string value(const std::string& query);
    static std::string idOf(const Item& item) { return quoted(item.id.text()); }

    // merchant.cpp
    void order();
    OperationPtr payment(const Item& item);
    void submit(const OperationPtr& operation, Item item);
    void transfer();
    void repeatRequest();
    std::string newKey() { return "key-" + std::to_string(++m_keys); }

    // engines.cpp
    void continueCall(std::size_t index);
    bool accept(Call& call);
    bool open(Call& call);
    void arrive(Call& call);
    bool finish(Call& call);
    void takeOver(Item& item);
    void passDeadline(Item& item);
    void deliver(const Report& report);
    void importFile();
    void runJobs();
    Item* anyOpen();
    static operations::Outcome outcomeOf(const Report& report, bool isInquiry);

    // operators.cpp
    std::vector<Row> inbox();
    void work(const Row& entry, bool givesUp);
    void resolve(Item& item);
    void workCase(const std::string& id, const std::string& kind, bool givesUp);
    bool isConfirmed(const std::string& id, const std::string& kind, const Item& owner);
    bool act(const std::string& kind, const std::string& object, const std::string& reason = "other",
             std::optional<std::int64_t> amount = {}, const std::string& members = {});

    // checks.cpp
    void checkLeaving(const std::string& account, std::int64_t amount);
    void checkFirstSend(const Item& item);
    void checkLedger();
    void checkWebhooks();
    void checkInvoices();

    Installation& m_tekil;
    ShopBooks& m_books;
    Dice m_dice;
    Provider m_provider{m_dice};
    const bool m_isIdempotent = m_dice.percent(50);
    const bool m_isRich; // its first payment is large and stands, so that refunds and withdrawals get long histories
    std::string m_merchant, m_providerId, m_steps;
    std::vector<std::string> m_accounts;
    std::map<std::string, std::int64_t> m_transferred; // by account
    std::vector<OperationKind> m_favourites;
    std::vector<int> m_weights;
    std::vector<Call> m_calls;
    std::vector<Request> m_requests;
    int m_keys = 0;
    bool m_isSwitchedOff = false;
};

} // namespace tekil::test::simulation

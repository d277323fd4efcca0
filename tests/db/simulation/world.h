// One seed of the simulation: it plays the model's merchants, provider, engines and operators against Tekil's real
// routines. See README.md.
#pragma once

#include "tests/db/simulation/installation.h"
#include "tests/db/simulation/write_offs.h"

namespace tekil::test::simulation {

inline constexpr std::int64_t kApprovalThreshold = 5'000; // for withdrawals

class World {
public:
    World(Installation& tekil, std::uint64_t seed);
    void run(); // throws a Violation
    const std::string& steps() const { return m_steps; }

private:
    // An engine's work on an operation. It may go on after another engine has taken the lease.
    struct Call {
        enum class Next : std::uint8_t { Accept, Open, Arrive, Finish, Nothing };
        Item* item = nullptr;
        std::int64_t epoch = 1;
        Next next = Next::Accept;
        int attempt = 0;
        operations::Outcome outcome = {};
        std::optional<Report> report = {};
    };
    using Batch = std::vector<Call>;
    struct Request {
        OperationPtr operation;
        std::string response = {}; // the first final one
    };
    struct Case {
        std::string id, kind;
    };

    // world.cpp
    void calmDown();
    void windUp();
    void note(const std::string& step) { m_steps += step + "\n"; }
    ExpectedBooks expectedBooks() const { return {m_business, m_provider, m_settlement}; }
    std::string shopId() const { return std::to_string(m_business.merchants[0].id); }

    // setup.cpp
    void setUp();
    std::string addProvider(const std::string& name, const std::string& features);
    void openAccount(Account& account);
    void changeSetup(const std::string& noun, const std::string& name, const std::string& members);
    void switchOutgoing(bool isOn);
    std::string gatewayName() const { return m_provider.name + "-gateway"; }

    // chaos.cpp
    void runChaos();
    std::vector<std::pair<int, std::function<void()>>> chaosSteps();
    void orderAtRandom();
    void changeAtProvider(void (Provider::*change)(Item&));
    void sendEvent();
    void misreport();
    void settleAtRandom();
    void interfere(const Item& outgoing);

    // episodes.cpp
    void runEpisodes();
    Item& sell(Account& account);
    void sellSeveral();
    void dispute();
    void refundInDashboard();
    void revise();
    void overdraw();
    void disputeBeforeApproval();
    void returnWithdrawal();
    void report();
    void payOut();
    void voidAndImportAgain();
    void catchUp();
    Item& anyPlainPayment();

    // probes.cpp
    void probeRefund(Item& payment);
    void probeFullRefund(Item& payment);
    void probeReversal(Item& payment);
    void probeWithdrawal(Account& account, bool hasOpenCase = false);
    void probeTransfer(Account& from);
    std::int64_t withdrawInBatch(const std::vector<std::pair<Account*, std::int64_t>>& withdrawals);

    // merchant.cpp
    Item* pay(Item item);
    Item* refund(Item& payment, std::int64_t amount, bool omitsAmount = false);
    Item* endHold(OperationKind kind, Item& payment, std::int64_t amount);
    Item* withdraw(Account& account, std::int64_t amount, const std::string& reference);
    Item* followUp(const payments::FollowUp& request, Item item);
    Item* submit(operations::Submission submission, Item item);
    bool claim(const OperationPtr& operation);
    bool transfer(Account& from, Account& to, std::int64_t amount);
    bool purchase(Account& wallet, Account& collection, std::int64_t amount);
    void repeatRequest();
    std::string newKey() { return "key-" + std::to_string(++m_keys); }

    // engines.cpp
    void continueCall(std::size_t index);
    void endCalls();
    Batch takeBatch(std::size_t index);
    void accept(Batch& batch);
    void open(Batch& batch);
    void arrive(Call& call);
    void finish(Batch& batch);
    void takeOver(Item& item);
    void passDeadline(Item& item);
    void deliver(const Report& report);
    Item* anyOpen();

    // imports.cpp
    void importFile(std::size_t index);
    void importFiles();
    bool voidFile(std::size_t index);
    void runJobs();
    void postTwoLines();
    void passDays(int days);

    // operators.cpp
    std::vector<Row> inbox();
    std::vector<Case> openCases();
    void work(const Row& entry, bool givesUp);
    void decide(Item& withdrawal, const std::string& verdict);
    void resolve(Item& item);
    void workCase(const Case& open, bool givesUp);
    void bookCases();
    const Account* writeOff(const Case& debt);
    void writeOffDebts();
    Item* ownerOf(const std::string& caseId);
    bool isConfirmed(const Case& open, const Item& owner);
    bool act(const Ask& ask, const std::string& subject);

    // checks.cpp
    void checkLeaving(const Account& account, std::int64_t amount);
    void checkFirstSend(const Item& item);
    void checkWebhooks();
    void checkInvoices();

    // audit.cpp
    void audit();
    void auditAccounts();
    void auditClearing();
    void auditOpenItems();
    Amounts systemBalances();

    // period_reports.cpp
    Reports periodReports(const std::string& first, const std::string& last);
    void auditReports();
    void auditDailyReports();

    Installation& m_tekil;
    ShopBooks& m_books;
    Dice m_dice;
    std::string m_steps;

    Business m_business;
    Provider m_provider{m_business, m_dice};
    Settlement m_settlement{m_business, m_provider, m_dice};
    const Limits m_limits{m_business, m_provider, m_settlement};
    std::map<const Account*, WriteOffs> m_writeOffs;

    const bool m_isIdempotent = m_dice.percent(50);
    const bool m_isRich; // its first payment is large and stands, so that refunds and withdrawals get long histories
    std::vector<OperationKind> m_favourites;
    Account* m_busiest = nullptr;
    bool m_isSwitchedOff = false;

    std::string m_cardsId, m_gatewayId;
    Amounts m_openingBalances; // of the system accounts, which earlier seeds have used
    Amounts m_doubts; // the revised items and the number of voids, at the last audit
    Reports m_movedFigures; // what those have moved between the figures
    int m_voids = 0;
    std::vector<Call> m_calls;
    std::vector<Request> m_requests;
    std::vector<File> m_imported;
    std::size_t m_notedLines = 0;
    int m_keys = 0;
};

} // namespace tekil::test::simulation

// One seed of the money's way from a sale to the bank. The model keeps its own sums, and reads none of Tekil's.
#pragma once

#include "tests/db/accounting/card_shop.h"
#include "tests/db/simulation/model.h"

namespace tekil::test::simulation {

class Settlement {
public:
    Settlement(Treasury& tekil, std::uint64_t seed);
    void run(); // throws a Violation
    const std::string& steps() const { return m_steps; }

private:
    struct Merchant {
        CardShop shop;
        std::int64_t balance = 0; // of both accounts, less debts
        std::int64_t mostSettled = 0; // by the files that Tekil has got, less withdrawals
    };
    struct Sale {
        Merchant* merchant = nullptr;
        OperationPtr operation = {};
        std::int64_t refundable = 0;
    };
    struct Line {
        std::string text;
        Merchant* merchant = nullptr;
        std::int64_t settles = 0;
    };
    struct File {
        bool isStatement = false;
        std::vector<Line*> lines = {};
        std::string id = {};
    };

    void step();
    void note(const std::string& step) { m_steps += step + "\n"; }
    Merchant& anyMerchant() { return m_merchants[m_dice.below(m_merchants.size())]; }
    CardShop& first() { return m_merchants[0].shop; }
    std::string newReference(const std::string& prefix)
    {
        return prefix + first().name + std::to_string(1'000 + ++m_references);
    }

    // Merchants.
    void sell();
    void refund();
    void withdraw();
    // The provider and the bank.
    Line& list(const BalanceRow& row);
    void print(std::int64_t minor, const std::string& text);
    void moveWithoutPayment();
    void payOut();
    void endPayout();
    void writeFile(bool isStatement);
    // Tekil.
    void deliver();
    void voidFile();
    void runJob();
    std::map<std::string, std::int64_t> systemBalances();
    void check();

    ShopBooks& m_books;
    Dice m_dice;
    const int m_setup = m_dice.below(3);
    const bool m_isOwnShop = m_setup == 1, m_isPlatform = m_setup == 2, m_isShared = m_dice.percent(50);
    const bool m_isLimitedShop; // an own shop that may withdraw only settled money
    bool m_hasWithdrawn = false;
    const std::string m_bank = m_isOwnShop ? "merchant_bank" : "bank";
    std::deque<Merchant> m_merchants;
    std::vector<Sale> m_sales;
    std::deque<Line> m_lines;
    std::array<std::vector<Line*>, 2> m_unlisted; // of the provider and of the bank
    std::vector<File> m_underWay, m_imported;
    std::vector<BalanceRow> m_inTransit;
    std::map<std::string, std::int64_t> m_expected; // by purpose, with debits positive
    std::int64_t m_available = 0, m_reserve = 0, m_foreign = 0; // at the provider
    std::string m_steps;
    int m_references = 0;
};

} // namespace tekil::test::simulation

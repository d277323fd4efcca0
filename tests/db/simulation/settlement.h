// The model's way from a sale to the bank: the provider's balance, its payouts, the bank account, and their files.
#pragma once

#include "tests/db/simulation/provider.h"

#include <map>

namespace tekil::test::simulation {

// Day 0 of every seed is the same Monday.
std::string dateOf(int day);

// The provider reports card money, a gateway reports withdrawals, and the bank writes statements.
enum class Issuer : std::uint8_t { Cards, Gateway, Bank };

struct Line {
    enum class Kind : std::uint8_t {
        Movement, // of an item
        Reserve,
        Fee,
        TopUp,
        Loan,
        OtherTraffic,
        Payout,
        PayoutFailure,
        Deposit, // of a payout
        Unrelated
    };

    Issuer issuer = Issuer::Cards;
    Kind kind = Kind::Movement;
    std::string category = {}; // the issuer's word for it
    std::string reference = {};
    std::int64_t gross = 0, fee = 0;
    std::string currency = kLira;
    Item* item = nullptr;
    std::int64_t itemAmount = 0; // the gross amount in the item's currency
    const Line* payout = nullptr; // of a deposit or a failure
    int availableOn = 0;

    std::string id = {};
    int number = 0, day = 0;
    int imports = 0; // the files that list it, and that Tekil has imported and not voided
    bool wasImported = false, wasVoided = false;

    bool isImported() const { return imports > 0; }
    bool isSale() const { return category == "charge" && item != nullptr; }
    std::int64_t net() const { return gross - fee; }
};

struct File {
    Issuer issuer = Issuer::Cards;
    std::vector<Line*> lines = {};
    std::string id = {}; // Tekil's

    std::string content() const;
};

class Settlement {
public:
    Settlement(const Business& business, Provider& provider, Dice& dice)
        : m_business(business), m_provider(provider), m_dice(dice)
    {
    }

    // Adds lines for each item's movements that have none, with this chance.
    void listItems(int percent);
    void listRestOfRepeatedDisputes();
    void moveWithoutPayment();
    void payOut(); // everything that is available
    void endPayout(); // the oldest one arrives or fails
    bool hasMoneyToPayOut() const;
    void writeFile(Issuer issuer);

    std::deque<Line> lines;
    std::vector<File> underWay;
    int today = 0;

private:
    Line& add(Line line);
    void addMovement(Item& item, Line line);
    void listCardItem(Item& item);
    void listDispute(Item& dispute);
    void listWithdrawal(Item& withdrawal);
    std::int64_t available(const std::string& currency) const;
    std::string newReference(const std::string& prefix) const;

    const Business& m_business;
    Provider& m_provider;
    Dice& m_dice;
    std::map<Issuer, std::vector<Line*>> m_nextFile;
    std::deque<const Line*> m_inTransit;
    std::int64_t m_reserve = 0;
};

} // namespace tekil::test::simulation

// A merchant who takes cards, with its providers' reports and its bank's statements.
#pragma once

#include "tests/db/payments/outgoing/treasury.h"

#include <QDate>

namespace tekil::test {

// A row of a Stripe balance report.
struct BalanceRow {
    std::string category;
    std::int64_t gross = 0, fee = 0;
    std::string source = {};
    int availableIn = 0; // days
    std::string original = ","; // the customer's amount and currency
};

class CardShop {
public:
    // Its provider has its name, and is its default. The provider `gate` pays its withdrawals.
    explicit CardShop(Treasury& treasury, const std::string& kind = "stripe", const std::string& sharedProvider = {});

    std::string addProvider(const std::string& called, const std::string& kind) const;
    // "done", or the problem.
    std::string set(const std::string& noun, const std::string& object, const std::string& members,
                    const std::string& change = "set") const;
    void beOwnShop() const;
    void bePlatform() const;

    // The provider's reference is "pi_" and the invoice. `members` start with a comma.
    OperationPtr sell(const std::string& invoice, std::int64_t minor, const std::string& members = {},
                      const std::string& currency = "TRY", bool isAnswered = true);
    // These return the status.
    std::string refund(const OperationPtr& sale, std::int64_t minor, const std::string& reference);
    std::string withdraw(std::int64_t minor, const std::string& account = {});
    OperationPtr withdrawal(std::int64_t minor, const std::string& account = {});
    bool transfer(const std::string& from, const std::string& to, std::int64_t minor);

    std::string dayText(int later = 0) const;
    std::string rowText(const BalanceRow& row);
    std::string entryText(std::int64_t minor, const std::string& text);
    static constexpr const char* kReportHeader
        = "balance_transaction_id,created_utc,available_on_utc,currency,gross,fee,net,reporting_category,source_id,"
          "customer_facing_amount,customer_facing_currency\n";
    static constexpr const char* kStatementHeader = "Booking Date;Amount;Currency;Reference;Details\n";

    // These return the file's id. All but import() apply the file too.
    std::string import(const std::string& content, const std::string& of = {});
    std::string load(const std::string& content, const std::string& of = {});
    std::string report(const std::vector<BalanceRow>& rows);
    std::string statement(std::int64_t minor, const std::string& text);

    // "available owed withdrawable", as the API shows them.
    std::string balance(const std::string& account = {}) const;
    // Clearing items, cases and failed checks.
    std::string open() const;
    std::string checklist() const;
    // Dates what was written in the last hour at noon of `day`.
    void moveToDay() const;
    std::string close();

    Treasury& tekil;
    ShopBooks& books;
    const std::string name = "s" + Uuid::next().text().substr(24);
    std::string provider, gate = addProvider(name + "-gate", "generic"), collection, wallet;
    std::int64_t id = 0;
    QDate day = QDateTime::currentDateTimeUtc().date(); // of the next report or statement
    OperationPtr lastWithdrawal;

private:
    static std::string amountOf(std::int64_t minor);
    static providers::ChargeOutcome success(const std::string& reference);
    std::string newKey();
    std::string send(const OperationPtr& operation, const std::string& reference);

    int m_count = 0;
};

} // namespace tekil::test

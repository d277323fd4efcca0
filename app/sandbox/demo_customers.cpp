#include "app/sandbox/demo_customers.h"

#include "sql_demo.h"
#include "sql_queries.h"

#include <array>

namespace tekil::sandbox {

namespace {

constexpr std::size_t kCustomers = 400;
constexpr std::size_t kFirstNumber = 20'001;
constexpr std::int64_t kExampleOpeningMinor = 240'000;

constexpr std::array kGivenNames{"Ayşe",  "Mehmet", "Zeynep", "Mustafa", "Elif",  "Ahmet", "Fatma", "Emre",
                                 "Merve", "Can",    "Selin",  "Burak",   "Deniz", "Murat", "İrem",  "Hakan",
                                 "Ece",   "Okan",   "Gizem",  "Kerem",   "Özge",  "Tolga", "Derya"};
constexpr std::array kFamilyNames{"Yılmaz", "Kaya",   "Demir", "Şahin",  "Çelik", "Yıldız", "Aydın",
                                  "Öztürk", "Arslan", "Doğan", "Kılıç",  "Aslan", "Çetin",  "Kara",
                                  "Koç",    "Kurt",   "Özkan", "Şimşek", "Polat"};

// Nine of ten customers pay in lira. The first forty all do, and have enough money: the history relies on them.
std::string currencyOf(std::size_t index)
{
    if (index < 40 || index % 9 != 0)
        return "TRY";
    return std::array{"EUR", "JPY", "EUR", "KWD"}.at(index % 4);
}

bool hasSalary(std::size_t index)
{
    return index % 100 != 50 && index != kExampleCustomer;
}

std::int64_t typicalMinorOf(std::string_view currency)
{
    if (currency == "TRY")
        return 75'000;
    return currency == "KWD" ? 18'000 : 7'500;
}

Result<void> openAccounts(db::Connection& owner)
{
    std::vector<std::string> names, currencies;
    std::vector<std::int64_t> balances;
    for (std::size_t i = 0; i < kCustomers; ++i) {
        names.push_back(std::string(kGivenNames.at(i % kGivenNames.size())) + " "
                        + kFamilyNames.at(i % kFamilyNames.size()));
        currencies.push_back(currencyOf(i));
        const auto payments = static_cast<std::int64_t>(40 + i * 37 % 26);
        const std::int64_t typical = typicalMinorOf(currencies.back());
        balances.push_back(i == kExampleCustomer ? kExampleOpeningMinor
                           : hasSalary(i)        ? payments * typical
                                                 : typical / 50);
    }
    const auto opened = owner.run(sql::demo::customers::open, db::Params().add(names).add(currencies).add(balances));
    return opened ? Result<void>() : opened.error();
}

} // namespace

Result<std::vector<DemoCustomer>> seedCustomers(db::Connection& owner)
{
    auto rows = owner.run(sql::setup::demoAccounts, db::Params().add(kCustomers), db::Mode::Reads);
    if (rows && rows->count() == 0) {
        if (const auto opened = openAccounts(owner); !opened)
            return opened.error();
        rows = owner.run(sql::setup::demoAccounts, db::Params().add(kCustomers), db::Mode::Reads);
    }
    if (!rows)
        return rows.error();
    std::vector<DemoCustomer> customers;
    for (int row = 0; row < rows->count(); ++row) {
        const auto index = static_cast<std::size_t>(rows->int64(row, 2));
        customers.push_back({.id = "C-" + std::to_string(kFirstNumber + index),
                             .accountId = rows->int64(row, 0),
                             .currency = *Currency::fromCode(rows->text(row, 1)),
                             .typicalMinor = typicalMinorOf(rows->text(row, 1)),
                             .isPaid = hasSalary(index)});
    }
    return customers;
}

Result<void> grantCustomers(db::Connection& owner, std::span<const std::string> merchants,
                            std::span<const DemoCustomer> customers)
{
    std::vector<std::int64_t> accounts;
    for (const DemoCustomer& customer : customers)
        accounts.push_back(customer.accountId);
    const auto granted = owner.run(sql::demo::customers::grant, db::Params().add(merchants).add(accounts));
    return granted ? Result<void>() : granted.error();
}

Result<void> paySalaries(db::Connection& owner, std::span<const DemoCustomer> customers)
{
    std::vector<std::int64_t> accounts, typical;
    for (const DemoCustomer& customer : customers)
        if (customer.isPaid) {
            accounts.push_back(customer.accountId);
            typical.push_back(customer.typicalMinor);
        }
    const auto low = owner.run(sql::demo::customers::low, db::Params().add(accounts).add(typical), db::Mode::Reads);
    if (!low)
        return low.error();
    // One transaction each, because payments lock accounts in another order.
    for (int row = 0; row < low->count(); ++row)
        if (const auto paid = owner.run(sql::demo::customers::paySalary,
                                        db::Params().add(low->int64(row, 0)).add(low->int64(row, 1)));
            !paid)
            return paid.error();
    return {};
}

} // namespace tekil::sandbox

#include "tests/db/simulation/business.h"

#include <algorithm>

namespace tekil::test::simulation {

namespace {

Business::Kind kindOf(std::uint64_t seed)
{
    using enum Business::Kind;
    const std::vector kinds{Default, Platform, OwnShop, Platform, OwnShop};
    return kinds[seed % kinds.size()];
}

} // namespace

Business::Business(std::uint64_t seed, Dice& dice)
    : kind(kindOf(seed)), isSettledOnly((kind == Kind::Platform || (isOwnShop() && dice.percent(30)))),
      hasOtherTraffic(dice.percent(50)), convertsDollars(dice.percent(50))
{
    const Merchant* shop = &merchants.emplace_back(Merchant{"shop"});
    accounts.push_back({"collection", Account::Role::Collection, shop});
    accounts.push_back({"dollars", Account::Role::Collection, shop, kDollar});
    accounts.push_back({"wallet", Account::Role::Wallet, shop});
    accounts.push_back({"seller", Account::Role::Seller, shop});
    if (!isOwnShop())
        accounts.push_back({"neighbour", Account::Role::Collection, &merchants.emplace_back(Merchant{"neighbour"})});
}

std::int64_t Business::settledAmount(std::int64_t amount, const std::string& currency) const
{
    return isConverted(currency) ? amount * kLiraPerDollar : amount;
}

const Account& Business::collection(const Merchant& merchant, const std::string& currency) const
{
    return *std::ranges::find_if(accounts, [&](const Account& each) {
        return each.role == Account::Role::Collection && each.merchant == &merchant && each.currency == currency;
    });
}

std::string Business::description() const
{
    std::string text = isOwnShop() ? "own shop" : kind == Kind::Platform ? "platform" : "default owners";
    if (isSettledOnly)
        text += ", settled only";
    if (hasOtherTraffic)
        text += ", other traffic";
    if (convertsDollars)
        text += ", dollars are converted";
    return text;
}

} // namespace tekil::test::simulation

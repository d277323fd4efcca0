#include "app/sandbox/dialects/iyzico_basket.h"

#include "core/base/money.h"

#include <numeric>

namespace tekil::sandbox {

std::vector<std::int64_t> itemPricesOf(const JsonValue& request)
{
    const auto total = minorFromDecimal(request.textOf("price"), 2);
    std::int64_t left = total ? *total : 0;
    std::vector<std::int64_t> prices;
    for (const JsonValue& item : request.at("basketItems").items) {
        const auto price = minorFromDecimal(item.textOf("price"), 2);
        if (!price || *price <= 0 || *price > left)
            return {};
        left -= prices.emplace_back(*price);
    }
    return left == 0 ? prices : std::vector<std::int64_t>();
}

std::vector<ItemTransaction> itemTransactionsOf(const BankEntry& entry, std::int64_t paidMinor)
{
    const std::vector<std::int64_t>& prices = entry.operation.itemsMinor;
    const std::string number = std::to_string(entry.number());
    if (prices.size() < 2)
        return {{"9000" + number, entry.instalments > 1 ? entry.priceMinor() : paidMinor, paidMinor}};
    std::int64_t pricesLeft = std::reduce(prices.begin(), prices.end());
    std::vector<ItemTransaction> items;
    for (const std::int64_t price : prices) {
        const auto share = static_cast<std::int64_t>(static_cast<__int128_t>(paidMinor) * price / pricesLeft);
        items.push_back({std::to_string(9'000 + items.size()) + number, price, share});
        paidMinor -= share;
        pricesLeft -= price;
    }
    return items;
}

} // namespace tekil::sandbox

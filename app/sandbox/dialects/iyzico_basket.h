// The basket of an iyzico payment. Each item is a transaction with its own id and its share of the paid price.
#pragma once

#include "app/sandbox/bank_books.h"
#include "core/base/json.h"

namespace tekil::sandbox {

struct ItemTransaction {
    std::string id;
    std::int64_t priceMinor = 0, paidMinor = 0;
};

// Empty unless every item has a price above zero, and they add up to the request's price.
std::vector<std::int64_t> itemPricesOf(const JsonValue& request);
// Divides `paidMinor` among the items by their prices. A refund is one transaction.
std::vector<ItemTransaction> itemTransactionsOf(const BankEntry& entry, std::int64_t paidMinor);

} // namespace tekil::sandbox

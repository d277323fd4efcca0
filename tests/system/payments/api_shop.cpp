#include "tests/system/payments/api_shop.h"

namespace tekil::test {

ApiShop::ApiShop(const std::string& config)
    : EngineLab({.providerArguments = {"--features", "authorize,checkout,withdraw", "--timeout", kLongTimeout},
                 .config = config})
{
    owner("update tekil.merchant set refunds_allowed = true, withdrawals_allowed = true");
    wallet = postTo("/accounts", kNewWallet).member("accountId");
    credit(wallet, "500.00");
}

Reply ApiShop::postTo(const std::string& path, const std::string& body, const std::string& key) const
{
    return send("POST", path,
                {"Authorization: Bearer " + apiKey(), "Content-Type: application/json", "Idempotency-Key: " + key,
                 "Prefer: wait=30"},
                body);
}

std::string ApiShop::order(const std::string& members)
{
    return money("10.00") + R"(,"customerId":"C-1","invoiceId":")" + freshKey() + "\"" + members + "}";
}

std::string ApiShop::refund()
{
    return money("1.00") + R"(,"reason":"returned"})";
}

std::string ApiShop::withdrawal() const
{
    return money("2.00") + reference() + R"(,"destination":{"token":"ba_1"},"accountId":)" + wallet + "}";
}

std::string ApiShop::transfer(const std::string& amount) const
{
    return money(amount) + reference() + R"(,"fromAccountId":)" + wallet + R"(,"toAccountId":)" + account() + "}";
}

std::string ApiShop::money(const std::string& amount)
{
    return R"({"metadata":{"a":"}","correction":"{","retry":"new-key"},"currency":"TRY","amount":")" + amount + "\"";
}

std::string ApiShop::reference()
{
    return R"(,"reference":")" + freshKey() + "\"";
}

} // namespace tekil::test

// A merchant that may use every route, with a funded wallet of the customer C-1.
#pragma once

#include "tests/support/engine_lab.h"

namespace tekil::test {

class ApiShop : public EngineLab {
public:
    ApiShop()
        : EngineLab({.providerArguments = {"--features", "authorize,checkout,withdraw", "--timeout", kLongTimeout}})
    {
        owner("update tekil.merchant set refunds_allowed = true, withdrawals_allowed = true");
        wallet = postTo("/accounts", kNewWallet).member("accountId");
        credit(wallet, "500.00");
    }

    Reply postTo(const std::string& path, const std::string& body, const std::string& key = freshKey()) const
    {
        return send("POST", path,
                    {"Authorization: Bearer " + apiKey(), "Content-Type: application/json", "Idempotency-Key: " + key,
                     "Prefer: wait=30"},
                    body);
    }
    // Request bodies. `members` start with a comma.
    static std::string order(const std::string& members = {})
    {
        return money("10.00") + R"(,"customerId":"C-1","invoiceId":")" + freshKey() + "\"" + members + "}";
    }
    static std::string refund() { return money("1.00") + R"(,"reason":"returned"})"; }
    std::string withdrawal() const
    {
        return money("2.00") + reference() + R"(,"destination":{"token":"ba_1"},"accountId":)" + wallet + "}";
    }
    std::string transfer(const std::string& amount) const
    {
        return money(amount) + reference() + R"(,"fromAccountId":)" + wallet + R"(,"toAccountId":)" + account() + "}";
    }

    static constexpr const char* kNewWallet = R"({"currency":"TRY","customerId":"C-1"})";
    static constexpr const char* kDecline = R"({"rules":[{"do":"decline"}]})";
    std::string wallet;

private:
    // The metadata imitates members of the object.
    static std::string money(const std::string& amount)
    {
        return R"({"metadata":{"a":"}","correction":"{","retry":"new-key"},"currency":"TRY","amount":")" + amount
               + "\"";
    }
    static std::string reference() { return R"(,"reference":")" + freshKey() + "\""; }
};

} // namespace tekil::test

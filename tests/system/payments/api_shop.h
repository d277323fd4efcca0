// A merchant that may use every route, with a funded wallet of the customer C-1.
#pragma once

#include "tests/support/engine_lab.h"

namespace tekil::test {

class ApiShop : public EngineLab {
public:
    explicit ApiShop(const std::string& config = {});

    Reply postTo(const std::string& path, const std::string& body, const std::string& key = freshKey()) const;
    // Request bodies. `members` start with a comma.
    static std::string order(const std::string& members = {});
    static std::string refund();
    std::string withdrawal() const;
    std::string transfer(const std::string& amount) const;

    static constexpr const char* kNewWallet = R"({"currency":"TRY","customerId":"C-1"})";
    static constexpr const char* kDecline = R"({"rules":[{"do":"decline"}]})";
    std::string wallet;

private:
    // The metadata imitates members of the object.
    static std::string money(const std::string& amount);
    static std::string reference();
};

} // namespace tekil::test

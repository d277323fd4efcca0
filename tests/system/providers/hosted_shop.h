// A shop whose customers pay on tekil-bank's Stripe and iyzico pages.
#pragma once

#include "tests/system/providers/provider_lab.h"

namespace tekil::test::hosted {

inline constexpr const char* kShop = "https://shop.example/thanks?order=7";
inline constexpr const char* kManual = R"(,"capture":"manual")";
inline constexpr const char* kForm = "Content-Type: application/x-www-form-urlencoded";
inline const std::array kProviders{"stripe"s, "iyzico"s};

std::string pathOf(const std::string& url);

std::string tokenOf(const Reply& checkout);

class HostedShop {
protected:
    std::unique_ptr<ProviderLab> m_lab;
    std::string m_since;

    static std::string buyer();
    static std::string checkoutBody(const std::string& provider, const std::string& amount,
                                    const std::string& more = {});
    Reply checkout(const std::string& provider, const std::string& amount, const std::string& more = {}) const;
    Reply now(const Reply& paid) const;
    Reply step(const Reply& paid, const std::string& name, const std::string& body = "{}") const;
    Reply press(const Reply& page, const std::string& button) const;
    Reply comeBack(const Reply& page, const std::string& form) const;
    // Approves the page, and lets the engine know as its provider would.
    void approve(const std::string& provider, const Reply& page) const;
    bool reaches(const Reply& paid, const std::string& status) const;
    static std::string ofStage(const Reply& paid, const std::string& column);
    void inquire(const Reply& paid) const;
};

} // namespace tekil::test::hosted

// A shop whose customers pay on tekil-bank's Stripe and iyzico pages.
#pragma once

#include "tests/system/providers/provider_lab.h"

namespace tekil::test::hosted {

inline constexpr const char* kShop = "https://shop.example/thanks?order=7";
inline constexpr const char* kManual = R"(,"capture":"manual")";
inline constexpr const char* kForm = "Content-Type: application/x-www-form-urlencoded";
inline const std::array kProviders{"stripe"s, "iyzico"s};

inline std::string pathOf(const std::string& url)
{
    return url.substr(url.find('/', url.find("//") + 2));
}

inline std::string tokenOf(const Reply& checkout)
{
    const std::string url = checkout.member("redirectUrl");
    return url.substr(url.rfind('/') + 1);
}

class HostedShop {
protected:
    std::unique_ptr<ProviderLab> m_lab;
    std::string m_since;

    static std::string buyer()
    {
        const std::string members = kTokenMembers;
        return members.substr(members.find(R"("buyer")"));
    }
    static std::string checkoutBody(const std::string& provider, const std::string& amount,
                                    const std::string& more = {})
    {
        return payment(amount, "TRY",
                       buyer() + R"(,"checkout":{"saveMethod":true,"returnUrl":)" + quoteJson(kShop)
                           + R"(},"provider":)" + quoteJson(provider) + more);
    }
    Reply checkout(const std::string& provider, const std::string& amount, const std::string& more = {}) const
    {
        return m_lab->post(checkoutBody(provider, amount, more), freshKey());
    }
    Reply now(const Reply& paid) const { return m_lab->get("/payments/" + paid.member("operationId")); }
    Reply step(const Reply& paid, const std::string& name, const std::string& body = "{}") const
    {
        return m_lab->postTo("/payments/" + paid.member("operationId") + "/" + name, body);
    }
    Reply press(const Reply& page, const std::string& button) const
    {
        return exchange(m_lab->bankPort(), "POST", pathOf(page.member("redirectUrl")), {kForm}, "action=" + button);
    }
    Reply comeBack(const Reply& page, const std::string& form) const
    {
        return m_lab->send("POST", "/checkouts/" + page.member("operationId") + "/return", {kForm}, form);
    }
    // Approves the page, and lets the engine know as its provider would.
    void approve(const std::string& provider, const Reply& page) const
    {
        press(page, "approve");
        if (provider == "iyzico")
            comeBack(page, "token=" + tokenOf(page));
        else
            m_lab->stripeEvent(R"("object":"checkout.session","status":"complete","id":)" + quoteJson(tokenOf(page)));
    }
    bool reaches(const Reply& paid, const std::string& status) const
    {
        return m_lab->becomes(
            "select stage from tekil.payment where operation_id = '" + paid.member("operationId") + "'", status);
    }
    static std::string ofStage(const Reply& paid, const std::string& column)
    {
        return "select " + column + " from tekil.staged_payment where payment_id = '" + paid.member("operationId")
               + "'";
    }
    void inquire(const Reply& paid) const
    {
        m_lab->sql("select tekil.prompt_inquiry('" + paid.member("operationId") + "')");
    }
};

} // namespace tekil::test::hosted

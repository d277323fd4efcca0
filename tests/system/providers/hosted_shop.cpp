#include "tests/system/providers/hosted_shop.h"

namespace tekil::test::hosted {

std::string pathOf(const std::string& url)
{
    return url.substr(url.find('/', url.find("//") + 2));
}

std::string tokenOf(const Reply& checkout)
{
    const std::string url = checkout.member("redirectUrl");
    return url.substr(url.rfind('/') + 1);
}

std::string HostedShop::buyer()
{
    const std::string members = kTokenMembers;
    return members.substr(members.find(R"("buyer")"));
}

std::string HostedShop::checkoutBody(const std::string& provider, const std::string& amount, const std::string& more)
{
    return payment(amount, "TRY",
                   buyer() + R"(,"checkout":{"saveMethod":true,"returnUrl":)" + quoteJson(kShop) + R"(},"provider":)"
                       + quoteJson(provider) + more);
}

Reply HostedShop::checkout(const std::string& provider, const std::string& amount, const std::string& more) const
{
    return m_lab->post(checkoutBody(provider, amount, more), freshKey());
}

Reply HostedShop::now(const Reply& paid) const
{
    return m_lab->get("/payments/" + paid.member("operationId"));
}

Reply HostedShop::step(const Reply& paid, const std::string& name, const std::string& body) const
{
    return m_lab->postTo("/payments/" + paid.member("operationId") + "/" + name, body);
}

Reply HostedShop::press(const Reply& page, const std::string& button) const
{
    return exchange(m_lab->bankPort(), "POST", pathOf(page.member("redirectUrl")), {kForm}, "action=" + button);
}

Reply HostedShop::comeBack(const Reply& page, const std::string& form) const
{
    return m_lab->send("POST", "/checkouts/" + page.member("operationId") + "/return", {kForm}, form);
}

void HostedShop::approve(const std::string& provider, const Reply& page) const
{
    press(page, "approve");
    if (provider == "iyzico")
        comeBack(page, "token=" + tokenOf(page));
    else
        m_lab->stripeEvent(R"("object":"checkout.session","status":"complete","id":)" + quoteJson(tokenOf(page)));
}

bool HostedShop::reaches(const Reply& paid, const std::string& status) const
{
    return m_lab->becomes("select stage from tekil.payment where operation_id = '" + paid.member("operationId") + "'",
                          status);
}

std::string HostedShop::ofStage(const Reply& paid, const std::string& column)
{
    return "select " + column + " from tekil.staged_payment where payment_id = '" + paid.member("operationId") + "'";
}

void HostedShop::inquire(const Reply& paid) const
{
    m_lab->sql("select tekil.prompt_inquiry('" + paid.member("operationId") + "')");
}

} // namespace tekil::test::hosted

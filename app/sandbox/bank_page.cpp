#include "app/sandbox/bank_page.h"

#include "core/base/digest.h"
#include "core/base/money.h"

#include <algorithm>

namespace tekil::sandbox {

using http::Response;

namespace {

constexpr std::string_view kStyle = R"(
:root{color-scheme:light dark;--page:#f3f5f8;--card:#fff;--text:#18202b;--muted:#525d6d;--line:#c5ccd6;
--accent:#1b58c9;--on-accent:#fff;--test:#ffe9ad;--on-test:#523b00;--error:#b3261e}
@media(prefers-color-scheme:dark){:root{--page:#11151b;--card:#1c222b;--text:#e9edf3;--muted:#a6b0be;--line:#465162;
--accent:#8db4ff;--on-accent:#0c1a36;--test:#483808;--on-test:#ffe49a;--error:#ffb4ab}}
*{box-sizing:border-box}
body{margin:0;background:var(--page);color:var(--text);font:1rem/1.5 system-ui,sans-serif}
header{padding:.6rem 1rem;background:var(--test);color:var(--on-test);text-align:center}
main{width:min(26rem,100% - 2rem);margin:2.5rem auto;padding:1.75rem;background:var(--card);
border:1px solid var(--line);border-radius:.75rem}
h1{margin:0 0 1rem;font-size:1.25rem}
dl{margin:0 0 1rem}dt,p{color:var(--muted)}dt{font-size:.875rem}
dd{margin:0 0 .75rem;overflow-wrap:anywhere;unicode-bidi:isolate}
#amount{font-size:2rem;font-weight:600;line-height:1.2}
#error{color:var(--error);font-weight:600}
form{display:grid;gap:.625rem}
button{padding:.7rem;border:1px solid var(--line);border-radius:.5rem;background:none;color:inherit;font:inherit;
font-weight:600;cursor:pointer}
button:first-of-type{border-color:var(--accent);background:var(--accent);color:var(--on-accent)}
a{color:var(--accent)}
:focus-visible{outline:3px solid var(--accent);outline-offset:2px}
)";

std::string escaped(std::string_view text)
{
    std::string html;
    for (const char c : text)
        if (std::string_view("&<>\"'").find(c) == std::string_view::npos)
            html += c;
        else
            html += "&#" + std::to_string(static_cast<int>(c)) + ";";
    return html;
}

// The policy has no form-action, because browsers apply that to the redirect to the merchant too.
Response document(int status, const std::string& title, const std::string& content)
{
    static const std::string kPolicy = [] {
        const Sha256 hash = sha256(kStyle);
        return "default-src 'none'; base-uri 'none'; frame-ancestors 'none'; style-src 'sha256-"
               + base64(std::string(hash.begin(), hash.end())) + "'";
    }();
    return {status,
            {{"Content-Type", "text/html; charset=utf-8"},
             {"Content-Security-Policy", kPolicy},
             {"X-Content-Type-Options", "nosniff"},
             {"Referrer-Policy", "no-referrer"},
             {"Cache-Control", "no-store"}},
            "<!doctype html><html lang='en'><head><meta charset='utf-8'>"
            "<meta name='viewport' content='width=device-width,initial-scale=1'><title>"
                + title + " - Tekil test bank</title><style>" + std::string(kStyle)
                + "</style></head><body><header><strong>Test payment.</strong> No card is used and no money moves."
                  "</header><main><h1>"
                + title + "</h1>" + content + "</main></body></html>"};
}

std::string summaryOf(const BankOperation& checkout)
{
    const std::string& label = checkout.page.label;
    return "<dl><dt>Amount</dt><dd id='amount'>" + Money(checkout.amountMinor, checkout.currency).decimal() + " "
           + std::string(checkout.currency.code()) + "</dd>"
           + (label.empty() ? "" : "<dt>Reference</dt><dd id='reference'>" + escaped(label) + "</dd>") + "</dl>";
}

using Buttons = std::vector<std::pair<std::string, std::string>>; // id and label

std::string instalmentsButton(std::int64_t count)
{
    return "instalments-" + std::to_string(count);
}

std::string form(const BankPage& page, const Buttons& buttons)
{
    std::string html = "<form method='post' action='" + page.token + "'><input type='hidden' name='token' value='"
                       + page.token + "'>";
    for (const auto& [id, label] : buttons)
        html.append("<button name='action' id='")
            .append(id)
            .append("' value='")
            .append(id)
            .append("'>")
            .append(label)
            .append("</button>");
    return html + "</form>";
}

Response paymentPage(const BankEntry& checkout)
{
    const BankPage& page = checkout.operation.page;
    std::string content = summaryOf(checkout.operation);
    if (!checkout.declineCode.empty())
        content += "<p id='error' role='alert'>The card was declined. Try again.</p>";
    if (page.isManual)
        content += "<p>The amount is held now and charged later.</p>";
    if (page.savesMethod)
        content += "<p>The test card is saved for later payments.</p>";
    Buttons buttons{{"approve", "Approve"}, {"secure", "Pay with 3-D Secure"}};
    for (const std::int64_t count : page.instalments)
        if (count > 1)
            buttons.emplace_back(instalmentsButton(count), "Pay in " + std::to_string(count) + " instalments");
    if (page.takesDebit)
        buttons.emplace_back("debit", "Pay by SEPA Direct Debit");
    buttons.emplace_back("decline", "Decline");
    if (!page.cancelUrl.empty())
        buttons.emplace_back("back", "Back to the shop");
    content += form(page, buttons);
    return document(200, "Pay with a test card", content);
}

Response challengePage(const BankOperation& checkout)
{
    return document(200, "3-D Secure",
                    summaryOf(checkout) + "<p>A real bank would now ask the cardholder to confirm this payment.</p>"
                        + form(checkout.page, {{"pass", "Pass the challenge"}, {"fail", "Fail the challenge"}}));
}

const char* titleOf(BankStatus status)
{
    switch (status) {
    case BankStatus::Booked:
    case BankStatus::Authorized: return "This payment is already approved";
    case BankStatus::Declined: return "This payment was declined";
    case BankStatus::Canceled: return "This payment was canceled";
    case BankStatus::Expired: return "This payment has expired";
    case BankStatus::Pending:
    case BankStatus::Awaiting: break;
    }
    return "This page is not ready";
}

Response closedPage(int status, const BankEntry& checkout)
{
    const BankPage& page = checkout.operation.page;
    if (checkout.isDebit && checkout.status == BankStatus::Pending)
        return document(status, "This debit is pending",
                        summaryOf(checkout.operation)
                            + form(page, {{"clear", "Clear the debit"}, {"bounce", "Fail the debit"}}));
    return document(status, titleOf(checkout.statusAt(wallClockUs())),
                    summaryOf(checkout.operation) + "<a id='return' href='" + escaped(page.returnUrl)
                        + "'>Return to the shop</a>");
}

Response redirect(int status, const std::string& url)
{
    return {status, {{"Location", url}, {"Cache-Control", "no-store"}}};
}

std::optional<CustomerAction> actionOf(std::string_view button)
{
    if (button == "approve" || button == "pass")
        return CustomerAction::Approve;
    if (button == "decline" || button == "fail")
        return button == "fail" ? CustomerAction::FailChallenge : CustomerAction::Decline;
    return std::nullopt;
}

Response submit(BankCore& bank, BankEntry& checkout, std::string_view button)
{
    const BankPage& page = checkout.operation.page;
    if (button == "secure")
        return redirect(303, page.token + "?step=challenge");
    if (button == "back" && !page.cancelUrl.empty())
        return redirect(303, page.cancelUrl);
    if (button == "debit" && page.takesDebit)
        return bank.startDebit(checkout) ? redirect(303, page.returnUrl) : closedPage(409, checkout);
    if (button == "clear" || button == "bounce")
        return closedPage(bank.endDebit(checkout, button == "clear") ? 200 : 409, checkout);
    const auto count = std::ranges::find(page.instalments, button, instalmentsButton);
    const bool hasCount = count != page.instalments.end();
    const auto action = hasCount ? CustomerAction::Approve : actionOf(button);
    if (!action)
        return document(400, "Unknown action", "<p>Send the id of one of the page's buttons as the action.</p>");
    if (!bank.actAsCustomer(checkout, *action, hasCount ? *count : 1))
        return closedPage(409, checkout);
    if (page.dialect == BankDialect::Stripe && checkout.status == BankStatus::Awaiting)
        return redirect(303, page.token);
    // iyzico returns the customer by POST. After a 307 the browser sends the form, with its token, there.
    return redirect(page.dialect == BankDialect::Iyzico ? 307 : 303, page.returnUrl);
}

} // namespace

Result<BankPage> openPage(BankPage page, const http::Request& request, std::string_view tokenPrefix)
{
    const auto isWebUrl = [](const std::string& url) {
        return (url.starts_with("https://") || url.starts_with("http://"))
               && std::ranges::none_of(url, [](unsigned char c) { return c <= ' '; });
    };
    if (!isWebUrl(page.returnUrl) || (!page.cancelUrl.empty() && !isWebUrl(page.cancelUrl)))
        return Error{ErrorCode::RequestInvalid, "member \"returnUrl\" must be an absolute HTTP or HTTPS URL"};
    const std::string* host = request.headers.find("Host");
    page.token = std::string(tokenPrefix) + hex(randomToken(12));
    page.url = "http://" + (host ? *host : "localhost") + std::string(kPagePath) + page.token;
    page.request = request.body;
    return page;
}

Response servePage(BankCore& bank, const http::Request& request)
{
    const std::lock_guard lock(bank.mutex);
    BankEntry* checkout = bank.books.ofPage(request.path.substr(kPagePath.size()));
    if (!checkout)
        return document(404, "There is no such payment", "<p>Check the link, or start again at the shop.</p>");
    if (request.method == "POST")
        return submit(bank, *checkout, valueOf(formOf(request), "action"));
    if (valueOf(request.query, "step") == "request")
        return {200,
                {{"Content-Type", "text/plain; charset=utf-8"}, {"X-Content-Type-Options", "nosniff"}},
                checkout->operation.page.request};
    if (checkout->statusAt(wallClockUs()) != BankStatus::Awaiting)
        return closedPage(200, *checkout);
    return valueOf(request.query, "step") == "challenge" ? challengePage(checkout->operation) : paymentPage(*checkout);
}

} // namespace tekil::sandbox

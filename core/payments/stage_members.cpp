#include "core/payments/stage_members.h"

#include "core/payments/request_members.h"
#include "core/url/url.h"

#include <algorithm>

namespace tekil::payments {

namespace {

constexpr std::size_t kMaxUrlLength = 2'000;

bool isLoopback(const std::string& host)
{
    return host == "localhost" || host == "::1"
           || (host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string::npos);
}

// A browser must read it as libcurl does, so anything on which URL parsers differ is refused.
Result<std::string> readReturnUrl(const JsonValue& value)
{
    constexpr std::string_view kName = "checkout.returnUrl";
    if (value.isNull())
        return wrong(kName, "is missing");
    auto text = readText(kName, value, kMaxUrlLength);
    if (!text)
        return text;
    if (std::ranges::any_of(*text, [](unsigned char c) { return c <= ' ' || c > '~' || c == '\\'; }))
        return wrong(kName, "must be percent-encoded ASCII, without spaces or backslashes");
    std::string lower = *text;
    std::ranges::transform(lower, lower.begin(),
                           [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
    const bool isSecure = lower.starts_with("https://");
    const auto url = url::parse(lower, url::Mode::Request);
    if (!url || lower.find(":///") == lower.find(':')
        || !(isSecure || (lower.starts_with("http://") && isLoopback(url->host))))
        return wrong(kName, "must be an absolute https:// URL; http:// is allowed only on loopback");
    if (url->hasCredentials)
        return wrong(kName, "must not contain a user name or password");
    return text;
}

Result<providers::Checkout> readCheckout(const JsonValue& value)
{
    if (!value.isObject())
        return wrong("checkout", "must be an object with a returnUrl");
    for (const JsonMember& member : value.members)
        if (member.name != "returnUrl" && member.name != "saveMethod")
            return wrong("checkout." + member.name, "is not a member of a checkout; card data is not accepted");
    const JsonValue& saveMethod = value.at("saveMethod");
    if (!saveMethod.isNull() && !saveMethod.isBool())
        return wrong("checkout.saveMethod", "must be true or false");
    auto returnUrl = readReturnUrl(value.at("returnUrl"));
    if (!returnUrl)
        return returnUrl.error();
    return providers::Checkout{.returnUrl = *std::move(returnUrl), .saveMethod = saveMethod.boolean};
}

} // namespace

Result<void> readStageMembers(const JsonValue& payment, operations::Request& request)
{
    const std::string_view capture = payment.textOf("capture");
    if (payment.find("capture") != nullptr && capture != "manual" && capture != "automatic")
        return wrong("capture", R"(must be "manual" or "automatic")");
    if (capture == "manual")
        request.kind = OperationKind::Authorization;
    if (const JsonValue* value = payment.find("checkout")) {
        auto checkout = readCheckout(*value);
        if (!checkout)
            return checkout.error();
        checkout->isManual = capture == "manual";
        request.checkout = *std::move(checkout);
        request.kind = OperationKind::Checkout;
    }
    return {};
}

} // namespace tekil::payments

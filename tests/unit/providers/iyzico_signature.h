// Signs a sample response as iyzico does, with the secret key of tests/data/providers/iyzico.json.
#pragma once

#include "core/base/digest.h"
#include "core/base/json.h"

namespace tekil::test {

// Replaces $SIGNATURE, if the body has it.
inline std::string withIyzicoSignature(std::string body)
{
    constexpr std::string_view kPlaceholder = "$SIGNATURE";
    const std::size_t at = body.find(kPlaceholder);
    if (at == std::string::npos)
        return body;
    const JsonValue json = parseJson(body).value();
    std::string text;
    std::vector names{"paymentId", "price", "currency", "conversationId"};
    if (json.find("paymentPageUrl"))
        names = {"conversationId", "token"};
    else if (json.find("token"))
        names = {"paymentStatus", "paymentId", "currency", "basketId", "conversationId", "paidPrice", "price", "token"};
    else if (json.find("basketId"))
        names = {"paymentId", "currency", "basketId", "conversationId", "paidPrice", "price"};
    for (const char* name : names) {
        std::string value(json.textOf(name));
        while (value.find('.') != std::string::npos && (value.ends_with('0') || value.ends_with('.')))
            value.pop_back();
        text += ":" + value;
    }
    return body.replace(at, kPlaceholder.size(), hex(hmacSha256("lab-secret", text.substr(1))));
}

} // namespace tekil::test

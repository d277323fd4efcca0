#include "core/providers/iyzico/iyzico_requests.h"

#include "core/base/digest.h"

namespace tekil::providers::iyzico {

namespace {

// "10.0" and "10.5": no trailing zeros, but at least one decimal.
std::string priceOf(Money money)
{
    std::string price = money.decimal() + (money.currency().exponent() == 0 ? ".0" : "");
    while (price.ends_with('0') && !price.ends_with(".0"))
        price.pop_back();
    return price;
}

JsonWriter startBody(const Subject& subject)
{
    JsonWriter body;
    body.member("locale", "en").member("conversationId", subject.operationId.text());
    return body;
}

std::string buyerOf(const Subject& subject)
{
    JsonWriter buyer;
    const std::string_view id = subject.buyer["id"].empty() ? subject.method["customer"] : subject.buyer["id"];
    buyer.member("id", id.empty() ? subject.operationId.text() : std::string(id));
    for (const char* name : {"name", "surname", "identityNumber", "email", "gsmNumber", "registrationAddress", "city",
                             "country", "zipCode", "ip"})
        if (!subject.buyer[name].empty())
            buyer.member(name, subject.buyer[name]);
    return buyer.take();
}

std::string addressOf(const TextFields& buyer)
{
    JsonWriter address;
    address.member("address", buyer["registrationAddress"]);
    if (!buyer["zipCode"].empty())
        address.member("zipCode", buyer["zipCode"]);
    return address.member("contactName", std::string(buyer["name"]) + " " + std::string(buyer["surname"]))
        .member("city", buyer["city"])
        .member("country", buyer["country"])
        .take();
}

std::string basketOf(const Subject& subject)
{
    // One item, so that the settlement report has one row. A virtual item needs no shipping address.
    const std::string item = JsonWriter()
                                 .member("id", subject.invoiceId)
                                 .member("price", priceOf(subject.amount))
                                 .member("name", subject.invoiceId)
                                 .member("category1", "Payment")
                                 .member("itemType", "VIRTUAL")
                                 .take();
    return "[" + item + "]";
}

} // namespace

Keys keysOf(std::string_view secret)
{
    const std::size_t colon = secret.find(':');
    return colon == std::string_view::npos ? Keys() : Keys{secret.substr(0, colon), secret.substr(colon + 1)};
}

std::string paymentBody(const Subject& subject)
{
    const std::string price = priceOf(subject.amount);
    return startBody(subject)
        .member("price", price)
        .member("paidPrice", price)
        .number("installment", 1)
        .member("basketId", subject.operationId.text())
        .raw("paymentCard", JsonWriter()
                                .member("cardToken", subject.method["token"])
                                .member("cardUserKey", subject.method["customer"])
                                .take())
        .raw("buyer", buyerOf(subject))
        .raw("billingAddress", addressOf(subject.buyer))
        .raw("basketItems", basketOf(subject))
        .member("currency", subject.amount.currency().code())
        .take();
}

// One instalment, because a surcharge for more would change the amount.
std::string formBody(const Subject& subject)
{
    const std::string price = priceOf(subject.amount);
    return startBody(subject)
        .member("price", price)
        .member("basketId", subject.operationId.text())
        .raw("buyer", buyerOf(subject))
        .raw("billingAddress", addressOf(subject.buyer))
        .raw("basketItems", basketOf(subject))
        .member("callbackUrl", subject.checkout.engineUrl + "/checkouts/" + subject.operationId.text() + "/return")
        .member("currency", subject.amount.currency().code())
        .member("paidPrice", price)
        .number("forceThreeDS", 1)
        .raw("enabledInstallments", "[1]")
        .take();
}

std::string formDetailBody(const Subject& subject)
{
    return startBody(subject).member("token", subject.reference).take();
}

std::string captureBody(const Subject& subject)
{
    return startBody(subject)
        .member("paymentId", subject.paymentReference)
        .member("paidPrice", priceOf(subject.amount))
        .member("currency", subject.amount.currency().code())
        .take();
}

std::string paymentIdBody(const Subject& subject)
{
    return startBody(subject).member("paymentId", subject.paymentReference).take();
}

std::string refundBody(const Subject& subject)
{
    return startBody(subject)
        .member("price", priceOf(subject.amount))
        .member("paymentId", subject.paymentReference)
        .member("currency", subject.amount.currency().code())
        .take();
}

std::string detailBody(const Subject& subject)
{
    JsonWriter body = startBody(subject);
    if (!subject.reference.empty())
        body.member("paymentId", subject.reference);
    return body.member("paymentConversationId", subject.operationId.text()).take();
}

std::string signatureOf(std::string_view secretKey, std::string_view nonce, std::string_view path,
                        std::string_view body)
{
    return hex(hmacSha256(secretKey, std::string(nonce).append(path.substr(0, path.find('?'))).append(body)));
}

} // namespace tekil::providers::iyzico

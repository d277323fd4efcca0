#include "core/providers/iyzico/iyzico_requests.h"

#include "core/base/digest.h"
#include "core/providers/engine_address.h"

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

JsonWriter startBody(const Subject& subject, std::string_view locale = "en")
{
    JsonWriter body;
    body.member("locale", locale).member("conversationId", subject.operationId.text());
    return body;
}

std::string buyerOf(const Subject& subject)
{
    JsonWriter buyer;
    const std::string_view id = subject.buyer["id"].empty() ? subject.method["customer"] : subject.buyer["id"];
    buyer.member("id", id.empty() ? subject.operationId.text() : std::string(id));
    for (const char* name : {"name", "surname", "identityNumber", "email", "gsmNumber", "registrationAddress", "city",
                             "country", "zipCode", "ip"})
        if (const std::string_view value = buyerField(subject, name); !value.empty())
            buyer.member(name, value);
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

// iyzico has no quantities, and refuses an item that costs nothing.
std::string basketOf(const Subject& subject)
{
    const PageOptions& page = subject.checkout.page;
    const std::vector<BasketItem> whole{{.id = subject.invoiceId,
                                         .name = page.productName.empty() ? subject.invoiceId : page.productName,
                                         .priceMinor = subject.amount.minor()}};
    std::string list;
    int place = 0;
    for (const BasketItem& item : page.items.empty() ? whole : page.items) {
        ++place;
        if (item.priceMinor == 0)
            continue;
        JsonWriter json;
        json.member("id", item.id.empty() ? std::to_string(place) : item.id);
        json.member("price", priceOf(Money(item.priceMinor * item.quantity, subject.amount.currency())));
        json.member("name", item.quantity == 1 ? item.name : std::to_string(item.quantity) + " x " + item.name);
        json.member("category1", item.category.empty() ? "Payment" : item.category);
        json.member("itemType", item.isPhysical ? "PHYSICAL" : "VIRTUAL");
        list.append(list.empty() ? "" : ",").append(json.take());
    }
    return "[" + list + "]";
}

} // namespace

Keys keysOf(std::string_view secret)
{
    const std::size_t colon = secret.find(':');
    return colon == std::string_view::npos ? Keys() : Keys{secret.substr(0, colon), secret.substr(colon + 1)};
}

std::string_view buyerField(const Subject& subject, std::string_view name)
{
    return name == "email" && subject.buyer[name].empty() ? subject.checkout.page.email : subject.buyer[name];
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

std::string formBody(const Subject& subject)
{
    const PageOptions& page = subject.checkout.page;
    const std::string price = priceOf(subject.amount), address = addressOf(subject.buyer);
    const char* usualLocale = subject.amount.currency().code() == "TRY" ? "tr" : "en";
    JsonWriter body = startBody(subject, page.locale.empty() ? usualLocale : page.language());
    body.member("price", price)
        .member("basketId", subject.operationId.text())
        .raw("buyer", buyerOf(subject))
        .raw("shippingAddress", page.shippingAddress.json().value_or(address))
        .raw("billingAddress", address)
        .raw("basketItems", basketOf(subject))
        .member("callbackUrl", subject.checkout.engineUrl + "/checkouts/" + subject.operationId.text() + "/return")
        .member("currency", subject.amount.currency().code())
        .member("paidPrice", price)
        .number("forceThreeDS", 1);
    if (!page.customer.empty())
        body.member("cardUserKey", page.customer);
    return body.raw("enabledInstallments", page.instalments.empty() ? "[1]" : page.instalmentsJson()).take();
}

std::string formDetailBody(const Subject& subject)
{
    return startBody(subject).member("token", subject.reference).take();
}

std::string captureBody(const Subject& subject)
{
    return startBody(subject)
        .member("paymentId", subject.paymentReference)
        .member("ip", engineAddress())
        .member("paidPrice", priceOf(subject.amount))
        .member("currency", subject.amount.currency().code())
        .take();
}

std::string paymentIdBody(const Subject& subject)
{
    return startBody(subject).member("paymentId", subject.paymentReference).take();
}

std::string cancellationBody(const Subject& subject)
{
    return startBody(subject).member("paymentId", subject.paymentReference).member("ip", engineAddress()).take();
}

std::string refundBody(const Subject& subject)
{
    return startBody(subject)
        .member("price", priceOf(subject.amount))
        .member("paymentId", subject.paymentReference)
        .member("currency", subject.amount.currency().code())
        .member("ip", engineAddress())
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

#include "core/providers/generic/generic_requests.h"

#include "core/providers/order_number.h"

namespace tekil::providers {

namespace {

bool isFollowUp(OperationKind kind)
{
    return kind == OperationKind::Refund || kind == OperationKind::Capture || kind == OperationKind::Cancellation;
}

void addVersion1Members(JsonWriter& body, const Subject& subject)
{
    if (isFollowUp(subject.kind))
        body.member("originalOperationId", subject.paymentId.text());
    else
        body.member("merchantReference", subject.invoiceId);
    if (subject.kind == OperationKind::Checkout) {
        body.member("returnUrl", subject.checkout.returnUrl).boolean("saveMethod", subject.checkout.saveMethod);
        body.member("capture", subject.checkout.isManual ? "manual" : "automatic");
    }
    if (subject.kind == OperationKind::Withdrawal)
        body.raw("destination", JsonWriter().member("token", subject.destination).take());
    body.member("amount", subject.amount.decimal()).member("currency", subject.amount.currency().code());
    if (const auto method = subject.method.json())
        body.raw("paymentMethod", *method);
}

void addIfSet(JsonWriter& body, std::string_view name, std::string_view text)
{
    if (!text.empty())
        body.member(name, text);
}

void addOriginal(JsonWriter& body, const Subject& subject)
{
    body.member("originalOrderNumber", orderNumberOf(subject.paymentId));
    addIfSet(body, "originalReference", subject.paymentReference);
    addIfSet(body, "merchantReference", subject.invoiceId);
}

void addOrder(JsonWriter& body, const Subject& subject)
{
    const Order& order = subject.order;
    if (order.accountId)
        body.number("accountId", *order.accountId);
    if (order.creditAccountId)
        body.number("creditAccountId", *order.creditAccountId);
    addIfSet(body, "customerId", order.customerId.value_or(""));
    if (subject.kind != OperationKind::Withdrawal)
        addIfSet(body, "paymentType", order.paymentType);
    addIfSet(body, "description", order.description.value_or(""));
    if (order.metadata)
        body.raw("metadata", *order.metadata);
    TextFields buyer;
    for (const auto& [name, value] : subject.buyer.all())
        if (name != kPageField)
            buyer.add(name, value);
    if (const auto json = buyer.json())
        body.raw("buyer", *json);
}

std::string itemsJson(const std::vector<BasketItem>& items, Currency currency)
{
    std::string list;
    for (const BasketItem& item : items) {
        JsonWriter json;
        addIfSet(json, "id", item.id);
        json.member("name", item.name);
        addIfSet(json, "category", item.category);
        json.number("quantity", item.quantity).member("price", Money(item.priceMinor, currency).decimal());
        list.append(list.empty() ? "" : ",").append(json.boolean("physical", item.isPhysical).take());
    }
    return "[" + list + "]";
}

void addPageOptions(JsonWriter& body, const PageOptions& page, Currency currency)
{
    addIfSet(body, "locale", page.locale);
    addIfSet(body, "productName", page.productName);
    addIfSet(body, "email", page.email);
    addIfSet(body, "cancelUrl", page.cancelUrl);
    addIfSet(body, "customer", page.customer);
    if (page.expiresIn != 0)
        body.number("expiresIn", page.expiresIn);
    if (!page.items.empty())
        body.raw("items", itemsJson(page.items, currency));
    if (!page.instalments.empty())
        body.raw("instalments", page.instalmentsJson());
    if (const auto address = page.shippingAddress.json())
        body.raw("shippingAddress", *address);
}

TextFields masked(const TextFields& fields)
{
    TextFields result;
    for (const auto& [name, value] : fields.all())
        result.add(name, "***");
    return result;
}

} // namespace

std::string genericBody(Protocol protocol, const Subject& subject)
{
    JsonWriter body;
    body.member("operationId", subject.operationId.text());
    if (protocol == Protocol::V1) {
        addVersion1Members(body, subject);
        return body.take();
    }
    body.member("orderNumber", orderNumberOf(subject.operationId)).member("merchant", subject.order.merchant);
    addVersion1Members(body, subject);
    if (isFollowUp(subject.kind))
        addOriginal(body, subject);
    else
        addOrder(body, subject);
    addPageOptions(body, subject.checkout.page, subject.amount.currency());
    return body.take();
}

Subject withPrivateMembersMasked(Subject subject)
{
    subject.method = masked(subject.method);
    subject.buyer = masked(subject.buyer);
    subject.checkout.page = subject.checkout.page.masked();
    return subject;
}

// The first member has a fixed length, and no user text comes before the second.
Protocol protocolOf(std::string_view body)
{
    constexpr std::size_t kSecondMember = std::string_view(R"({"operationId":"",)").size() + 36;
    return body.size() > kSecondMember && body.substr(kSecondMember).starts_with(R"("orderNumber")") ? Protocol::V2
                                                                                                     : Protocol::V1;
}

} // namespace tekil::providers

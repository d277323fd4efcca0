#include "core/payments/requests/request.h"

#include "core/payments/requests/hash_encoder.h"
#include "core/payments/requests/metadata.h"
#include "core/payments/requests/request_members.h"
#include "core/payments/requests/stage_members.h"

#include <array>
#include <string>
#include <utility>

namespace tekil::payments {

namespace {

constexpr std::size_t kMaxCustomerLength = 128;
constexpr std::size_t kMaxTypeLength = 32;

bool isInteger(std::string_view number)
{
    return number.find_first_of(".eE") == std::string_view::npos;
}

Result<void> readInvoice(const JsonValue& value, PaymentRequest& request)
{
    if (value.isNumber()) {
        if (!isInteger(value.text) || value.text.size() > kMaxInvoiceLength)
            return wrong("invoiceId", "must be an integer or a string of up to 64 characters");
        request.invoiceId = value.text == "-0" ? "0" : value.text;
        request.invoiceIsNumber = true;
        return {};
    }
    if (!value.isString())
        return wrong("invoiceId", "must be an integer or a string of up to 64 characters");
    auto text = readText("invoiceId", value, kMaxInvoiceLength);
    if (!text)
        return text.error();
    request.invoiceId = *std::move(text);
    return {};
}

Result<std::string> readPaymentType(const JsonValue& value)
{
    auto type = readText("paymentType", value, kMaxTypeLength);
    if (!type)
        return type;
    for (const char c : *type)
        if (!((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' || c == '-'))
            return wrong("paymentType", "may contain only a-z, 0-9, _ and -");
    return type;
}

Result<void> readOptionalMembers(const JsonValue& object, PaymentRequest& request)
{
    if (const JsonValue* value = object.find("accountId")) {
        const auto id = readAccount("accountId", *value);
        if (!id)
            return id.error();
        request.accountId = *id;
    }
    if (const JsonValue* value = object.find("paymentType")) {
        auto type = readPaymentType(*value);
        if (!type)
            return type.error();
        request.paymentType = *std::move(type);
    }
    struct Text {
        std::string_view member;
        std::size_t maxLength;
        std::optional<std::string> PaymentRequest::* target;
    };
    for (const Text& text : {Text{"customerId", kMaxCustomerLength, &PaymentRequest::customerId},
                             Text{"description", kMaxDescriptionLength, &PaymentRequest::description},
                             Text{"provider", kMaxProviderLength, &PaymentRequest::provider}}) {
        const JsonValue* value = object.find(text.member);
        if (!value)
            continue;
        auto read = readText(text.member, *value, text.maxLength);
        if (!read)
            return read.error();
        request.*text.target = *std::move(read);
    }
    return {};
}

Result<void> readTokenMembers(const JsonValue& object, PaymentRequest& request)
{
    const JsonValue* given = object.find("paymentMethod");
    if (!given && !request.checkout) {
        for (const std::string_view name : {"creditAccountId", "buyer"})
            if (object.find(name))
                return wrong(name, "needs a paymentMethod or a checkout");
        return {};
    }
    if (given && request.checkout)
        return wrong("paymentMethod", "cannot be used with a checkout, where the customer enters the card");
    if (request.accountId)
        return wrong("accountId", std::string("cannot be used with a ") + (given ? "paymentMethod" : "checkout")
                                      + "; to top up a wallet, use creditAccountId");
    if (given) {
        auto method = readPaymentMethod(*given);
        if (!method)
            return method.error();
        request.method = *std::move(method);
    }
    if (const JsonValue* value = object.find("buyer")) {
        auto buyer = readBuyer(*value);
        if (!buyer)
            return buyer.error();
        request.buyer = *std::move(buyer);
    }
    if (const JsonValue* value = object.find("creditAccountId")) {
        const auto id = readAccount("creditAccountId", *value);
        if (!id)
            return id.error();
        request.creditAccountId = *id;
    }
    return {};
}

} // namespace

Result<PaymentRequest> readPaymentRequest(std::string_view body)
{
    constexpr std::array<std::string_view, 3> kRequired{"invoiceId", "amount", "currency"};
    constexpr std::array<std::string_view, 11> kOptional{"accountId", "customerId",    "paymentType", "description",
                                                         "provider",  "paymentMethod", "buyer",       "creditAccountId",
                                                         "capture",   "checkout",      "metadata"};
    const auto json = readObject(body, "a payment", kRequired, kOptional);
    if (!json)
        return json.error();
    const auto amount = readAmount(*json->find("amount"), *json->find("currency"));
    if (!amount)
        return amount.error();
    PaymentRequest request{.invoiceId = {},
                           .amount = *amount,
                           .accountId = {},
                           .customerId = {},
                           .paymentType = {},
                           .description = {},
                           .provider = {}};
    if (const auto invoice = readInvoice(*json->find("invoiceId"), request); !invoice)
        return invoice.error();
    if (const auto rest = readOptionalMembers(*json, request); !rest)
        return rest.error();
    if (const auto stages = readStageMembers(*json, request); !stages)
        return stages.error();
    if (const auto token = readTokenMembers(*json, request); !token)
        return token.error();
    auto metadata = readMetadata(json->at("metadata"));
    if (!metadata)
        return metadata.error();
    request.metadata = *std::move(metadata);
    return request;
}

Sha256 canonicalHash(const PaymentRequest& request)
{
    static_assert(kHashVersion == 1, "a new encoding is a new version beside this one, never in its place");
    HashEncoder encoder;
    encoder.field('v', "1");
    encoder.field('k', "payment");
    encoder.field('i', request.invoiceId);
    encoder.field('m', std::to_string(request.amount.minor()));
    encoder.field('c', request.amount.currency().code());
    if (request.accountId)
        encoder.field('a', std::to_string(*request.accountId));
    encoder.optionalField('u', request.customerId);
    encoder.optionalField('t', request.paymentType);
    encoder.optionalField('d', request.description);
    encoder.optionalField('p', request.provider);
    encoder.optionalField('M', request.method.json());
    encoder.optionalField('B', request.buyer.json());
    if (request.creditAccountId)
        encoder.field('C', std::to_string(*request.creditAccountId));
    if (request.kind == OperationKind::Authorization || (request.checkout && request.checkout->isManual))
        encoder.field('H', "manual");
    if (request.checkout)
        encoder.field(request.checkout->saveMethod ? 'S' : 'R', request.checkout->returnUrl);
    encoder.optionalField('x', request.metadata);
    if (request.checkout)
        encoder.optionalField('P', request.checkout->page.json());
    return sha256(encoder.bytes());
}

Result<RefundRequest> readRefundRequest(std::string_view body)
{
    constexpr std::array<std::string_view, 4> kOptional{"amount", "currency", "reason", "metadata"};
    const auto json = readObject(body, "a refund", {}, kOptional);
    if (!json)
        return json.error();
    const JsonValue* amount = json->find("amount");
    // An amount that got lost in the merchant's code must not refund everything. readObject() drops a null one.
    if (amount ? !amount->isNumber() && !amount->isString() : parseJson(body)->find("amount") != nullptr)
        return wrong("amount", "must be a number or a decimal string, in major units");
    if (!amount && json->find("currency"))
        return wrong("amount", "is missing; for a full refund, omit currency too");
    auto metadata = readMetadata(json->at("metadata"));
    if (!metadata)
        return metadata.error();
    RefundRequest request{.amountText = amount ? std::optional(amount->text) : std::nullopt,
                          .currency = {},
                          .reason = {},
                          .metadata = *std::move(metadata)};
    if (const JsonValue* currency = json->find("currency")) {
        if (!currency->isString())
            return wrong("currency", "must be a string: an ISO 4217 code such as \"TRY\"");
        request.currency = upperCaseCode(currency->text);
    }
    if (const JsonValue* reason = json->find("reason")) {
        auto text = readText("reason", *reason, kMaxDescriptionLength);
        if (!text)
            return text.error();
        request.reason = *std::move(text);
    }
    return request;
}

Result<Money> amountOf(const RefundRequest& request, Money refundable)
{
    const Currency currencyOfPayment = refundable.currency();
    if (request.currency && *request.currency != currencyOfPayment.code())
        return wrong("currency", "the payment is in " + std::string(currencyOfPayment.code()),
                     ErrorCode::CurrencyInvalid);
    return request.amountText ? readMinor(*request.amountText, currencyOfPayment) : refundable;
}

Sha256 canonicalHash(const RefundRequest& request, std::string_view paymentId, Money amount)
{
    static_assert(kHashVersion == 1, "a new encoding is a new version beside this one, never in its place");
    HashEncoder encoder;
    encoder.field('v', "1");
    encoder.field('k', "refund");
    encoder.field('o', paymentId);
    encoder.field('m', request.amountText ? std::to_string(amount.minor()) : "all");
    encoder.optionalField('c', request.currency);
    encoder.optionalField('r', request.reason);
    encoder.optionalField('x', request.metadata);
    return sha256(encoder.bytes());
}

Result<StepRequest> readStepRequest(std::string_view body, OperationKind kind)
{
    constexpr std::array<std::string_view, 2> kOfCapture{"amount", "currency"};
    const bool isCapture = kind == OperationKind::Capture;
    const auto json = readObject(body.empty() ? "{}" : body, isCapture ? "a capture" : "a cancellation", {},
                                 std::span(kOfCapture).first(isCapture ? kOfCapture.size() : 0));
    if (!json)
        return json.error();
    StepRequest request{.kind = kind};
    if (const JsonValue* amount = json->find("amount")) {
        if (!amount->isNumber() && !amount->isString())
            return wrong("amount", "must be a number or a decimal string, in major units");
        request.amountText = amount->text;
    }
    if (const JsonValue* currency = json->find("currency")) {
        const auto known = readCurrency(*currency);
        if (!known)
            return known.error();
        request.currency = known->code();
    }
    return request;
}

Result<Money> amountOf(const StepRequest& request, Money ofPayment)
{
    return amountOf(RefundRequest{request.amountText, request.currency, {}}, ofPayment);
}

Sha256 canonicalHash(const StepRequest& request, std::string_view paymentId, Money amount)
{
    HashEncoder encoder;
    encoder.field('v', "1");
    encoder.field('k', nameOf(request.kind));
    encoder.field('o', paymentId);
    encoder.field('m', std::to_string(amount.minor()));
    return sha256(encoder.bytes());
}

Result<AccountRequest> readAccountRequest(std::string_view body)
{
    constexpr std::array<std::string_view, 1> kRequired{"currency"}, kOptional{"customerId"};
    const auto json = readObject(body, "an account", kRequired, kOptional);
    if (!json)
        return json.error();
    const auto currency = readCurrency(json->at("currency"));
    if (!currency)
        return currency.error();
    AccountRequest request{*currency, {}};
    if (const JsonValue* value = json->find("customerId")) {
        auto customer = readText("customerId", *value, kMaxCustomerLength);
        if (!customer)
            return customer.error();
        request.customerId = *std::move(customer);
    }
    return request;
}

Sha256 canonicalHash(const AccountRequest& request)
{
    HashEncoder encoder;
    encoder.field('v', "1");
    encoder.field('k', "account");
    encoder.field('c', request.currency.code());
    encoder.optionalField('u', request.customerId);
    return sha256(encoder.bytes());
}

} // namespace tekil::payments

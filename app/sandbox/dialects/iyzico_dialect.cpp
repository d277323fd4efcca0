#include "app/sandbox/dialects/iyzico_dialect.h"

#include "app/sandbox/bank_page.h"
#include "app/sandbox/dialects/iyzico_basket.h"
#include "app/sandbox/dialects/reports.h"
#include "app/sandbox/test_cards.h"
#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/base/money.h"

#include <algorithm>

namespace tekil::sandbox {

using http::Request;
using http::Response;

namespace {

using Routed = std::variant<Response, BankCall>;

JsonWriter start(std::string_view status, std::string_view conversationId)
{
    JsonWriter json;
    json.member("status", status).member("locale", "en").number("systemTime", wallClockMs());
    if (!conversationId.empty())
        json.member("conversationId", conversationId);
    return json;
}

// Failures come with HTTP 200 too.
Response failure(std::string_view code, std::string_view conversationId, int status = 200)
{
    JsonWriter json = start("failure", conversationId);
    json.member("errorCode", code).member("errorMessage", "Simulated error").boolean("retryable", false);
    return http::jsonResponse(status, json.take());
}

Response scriptedFailure(int status, std::string_view code, std::string_view conversationId)
{
    if (status >= 500)
        return failure("1", conversationId, status);
    if (code.empty() || code.find_first_not_of("0123456789") != std::string_view::npos)
        code = status == 429 ? "50000" : status == 401 ? "1000" : "11";
    return failure(code, conversationId, status == 429 ? 200 : status);
}

// A number with eight decimals.
std::string priceOf(std::int64_t minor)
{
    return decimalFromMinor(minor, 2) + "000000";
}

// A script's own numeric code, or the nearest of iyzico's.
std::string codeOf(const BankEntry& entry)
{
    if (entry.declineCode.find_first_not_of("0123456789") == std::string::npos)
        return entry.declineCode;
    if (entry.declineCode == "already_canceled")
        return "5088";
    return entry.declineCode == "insufficient_funds" ? "10051" : "10005";
}

std::string signedPriceOf(std::int64_t minor)
{
    std::string price = priceOf(minor);
    price.erase(price.find_last_not_of('0') + 1);
    return price.ends_with('.') ? price.substr(0, price.size() - 1) : price;
}

std::string signatureOf(const BankScript& script, std::initializer_list<std::string_view> values)
{
    std::string text;
    for (const std::string_view value : values)
        text.append(":").append(value);
    const std::string_view secret = script.secret.empty() ? kIyzicoSecret : std::string_view(script.secret);
    return hex(hmacSha256(secret.substr(secret.find(':') + 1), text.substr(1)));
}

std::string itemsJson(const BankEntry& entry)
{
    std::string items;
    for (const ItemTransaction& item : itemTransactionsOf(entry, entry.shownMinor())) {
        JsonWriter json;
        json.member("paymentTransactionId", item.id).raw("price", priceOf(item.priceMinor));
        items.append(items.empty() ? "" : ",").append(json.raw("paidPrice", priceOf(item.paidMinor)).take());
    }
    return "[" + items + "]";
}

JsonWriter unsignedPayment(const BankEntry& entry, std::string_view conversationId, std::string_view status = "success")
{
    JsonWriter json = start(status, conversationId);
    json.member("paymentId", std::to_string(entry.number())).member("basketId", entry.operation.operationId);
    json.raw("price", priceOf(entry.priceMinor()))
        .raw("paidPrice", priceOf(entry.shownMinor()))
        .member("currency", entry.operation.currency.code());
    json.member("binNumber", "552879").member("lastFourDigits", "0008");
    json.number("fraudStatus", entry.status == BankStatus::Pending ? 0 : 1);
    json.number("installment", entry.instalments).raw("itemTransactions", itemsJson(entry));
    const bool isHold = entry.operation.kind == BankKind::Authorization || entry.operation.page.isManual;
    json.member("phase", !isHold ? "AUTH" : entry.status == BankStatus::Booked ? "POST_AUTH" : "PRE_AUTH");
    return json;
}

// A hold that was canceled or has lapsed is still a success.
std::string_view paymentStatusOf(const BankEntry& entry)
{
    return entry.declineCode.empty() ? "SUCCESS" : "FAILURE";
}

JsonWriter paymentJson(const BankScript& script, const BankEntry& entry, std::string_view conversationId)
{
    JsonWriter json = unsignedPayment(entry, conversationId);
    json.member("signature",
                signatureOf(script, {std::to_string(entry.number()), entry.operation.currency.code(),
                                     entry.operation.operationId, conversationId, signedPriceOf(entry.shownMinor()),
                                     signedPriceOf(entry.priceMinor())}));
    return json;
}

// The script's secret is "apiKey:secretKey". Without one, any signed request passes.
bool isSigned(const Request& request, const std::string& secret)
{
    const std::string* nonce = request.headers.find("x-iyzi-rnd");
    const std::string* given = request.headers.find("Authorization");
    if (!nonce || !given || !given->starts_with("IYZWSv2 "))
        return false;
    const std::size_t colon = secret.find(':');
    const std::string signature = hex(hmacSha256(secret.substr(colon + 1), *nonce + request.path + request.body));
    return secret.empty()
           || given->substr(given->find(' ') + 1)
                  == base64("apiKey:" + secret.substr(0, colon) + "&randomKey:" + *nonce + "&signature:" + signature);
}

bool isCharge(const BankEntry* entry)
{
    return entry && isPayment(entry->operation.kind) && entry->isAttempted() && entry->merchantReference == kIyzicoMark;
}

Response formResponse(const BankScript& script, const BankEntry& checkout)
{
    const BankPage& page = checkout.operation.page;
    const std::string& id = checkout.operation.operationId;
    JsonWriter json = start("success", id);
    json.member("token", page.token).member("paymentPageUrl", page.url);
    json.number("tokenExpireTime", std::max<std::int64_t>((checkout.untilUs - wallClockUs() + 999'999) / 1'000'000, 1));
    return http::jsonResponse(200, json.member("signature", signatureOf(script, {id, page.token})).take());
}

Response responseTo(const BankScript& script, const BankEntry& entry)
{
    const std::string& id = entry.operation.operationId;
    const BankKind kind = entry.operation.kind;
    if (entry.status == BankStatus::Declined)
        return failure(codeOf(entry), id);
    if (kind == BankKind::Charge || kind == BankKind::Authorization)
        return http::jsonResponse(200, paymentJson(script, entry, id).take());
    if (entry.status == BankStatus::Pending)
        return failure("10219", id); // the bank timed out
    if (kind == BankKind::Checkout)
        return formResponse(script, entry);
    if (kind == BankKind::Capture)
        return http::jsonResponse(200, paymentJson(script, *entry.payment, id).take());
    const std::string paymentId = std::to_string(entry.payment->number());
    JsonWriter json = start("success", id);
    json.member("paymentId", paymentId).raw("price", priceOf(entry.shownMinor()));
    if (kind == BankKind::Refund)
        json.member("signature", signatureOf(script, {paymentId, signedPriceOf(entry.shownMinor()),
                                                      entry.operation.currency.code(), id}));
    return http::jsonResponse(200, json.member("currency", entry.operation.currency.code()).take());
}

Routed callOf(const BankScript& script, BankKind kind, const JsonValue& body, const BankEntry* charge,
              BankPage page = {})
{
    const std::string id(body.textOf("conversationId"));
    const bool isWhole = kind == BankKind::Cancellation;
    const auto currency = isWhole ? charge->operation.currency : Currency::fromCode(body.textOf("currency"));
    const auto minor = isWhole ? charge->shownMinor()
                               : minorFromDecimal(body.textOf(kind == BankKind::Refund ? "price" : "paidPrice"), 2);
    if (id.empty() || !currency || currency->exponent() != 2 || !minor || *minor <= 0)
        return failure("11", id);
    return BankCall{.operation = {.kind = kind,
                                  .idempotencyKey = std::string(kIyzicoMark),
                                  .operationId = id,
                                  .originalOperationId = charge ? charge->operation.operationId : "",
                                  .merchantReference = charge ? "" : std::string(kIyzicoMark),
                                  .amountMinor = *minor,
                                  .currency = *currency,
                                  .page = std::move(page),
                                  .itemsMinor = itemPricesOf(body),
                                  .card = testCardOf(body.at("paymentCard").textOf("cardToken"))},
                    .intercept = [] { return std::nullopt; },
                    .respond = [&script](const BankEntry& entry) { return responseTo(script, entry); },
                    .fail = [id](int status, const std::string& code) { return scriptedFailure(status, code, id); }};
}

// The card storage keeps nothing: each card has one owner, whose key follows from the token.
std::string ownerOf(std::string_view token)
{
    return std::string(token) + "-owner";
}

Response storeCard(const JsonValue& body)
{
    const std::string_view id = body.textOf("conversationId"), number = body.at("card").textOf("cardNumber");
    if (number.empty() || body.textOf("email").empty())
        return failure("11", id);
    const std::string token = storedCardToken(number);
    return http::jsonResponse(
        200, start("success", id).member("cardUserKey", ownerOf(token)).member("cardToken", token).take());
}

Routed pay(const BankScript& script, BankKind kind, const JsonValue& body, BankPage page = {})
{
    const std::string_view id = body.textOf("conversationId");
    if (body.at("buyer").textOf("email").find('@') == std::string_view::npos)
        return failure("5", id);
    if (body.at("buyer").textOf("identityNumber").empty())
        return failure("8", id);
    const JsonValue& card = body.at("paymentCard");
    if (kind != BankKind::Checkout && (card.textOf("cardToken").empty() || card.textOf("cardUserKey").empty()))
        return failure("3006", id);
    if (card.textOf("cardUserKey").starts_with("stored-")
        && card.textOf("cardUserKey") != ownerOf(card.textOf("cardToken")))
        return failure("3006", id);
    if (itemPricesOf(body).empty())
        return failure("5062", id);
    const auto isPhysical = [](const JsonValue& item) { return item.textOf("itemType") == "PHYSICAL"; };
    if (std::ranges::any_of(body.at("basketItems").items, isPhysical)
        && body.at("shippingAddress").textOf("address").empty())
        return failure("11", id);
    return callOf(script, kind, body, nullptr, std::move(page));
}

// At iyzico the customer chooses whether the card is saved. Here it always is.
Routed openForm(const BankScript& script, const Request& request, const JsonValue& body, bool isManual)
{
    const auto& items = body.at("basketItems").items;
    const std::vector<std::int64_t> offered{1, 2, 3, 4, 6, 9, 12};
    const std::vector<std::int64_t> enabled = positiveNumbersOf(body.at("enabledInstallments"));
    const auto isOffered = [&offered](std::int64_t count) { return std::ranges::binary_search(offered, count); };
    const std::string_view locale = body.textOf("locale");
    if (!std::ranges::all_of(enabled, isOffered) || (!locale.empty() && locale != "tr" && locale != "en"))
        return failure("11", body.textOf("conversationId"));
    auto page = openPage({.label = items.empty() ? "" : items.front().at("name").text,
                          .returnUrl = body.at("callbackUrl").text,
                          .savesMethod = true,
                          .isManual = isManual,
                          .dialect = BankDialect::Iyzico,
                          .customer = body.at("cardUserKey").text,
                          .instalments = enabled.empty() ? offered : enabled},
                         request, "form-");
    return page ? pay(script, BankKind::Checkout, body, *std::move(page))
                : failure("11", body.textOf("conversationId"));
}

Response formDetail(const BankScript& script, const BankBooks& books, const JsonValue& body)
{
    const std::string id(body.textOf("conversationId")), token(body.textOf("token"));
    const BankEntry* entry = books.ofPage(token);
    if (!isCharge(entry))
        return failure(entry ? "5122" : "5124", id);
    // A failed challenge never reached the bank, so it has no error code.
    const bool failedChallenge = entry->declineCode == "authentication_failed";
    const bool isDeclined = !entry->declineCode.empty() && !failedChallenge;
    JsonWriter json = unsignedPayment(*entry, id, isDeclined ? "failure" : "success");
    json.number("mdStatus", failedChallenge ? 0 : 1);
    if (isDeclined)
        json.member("errorCode", codeOf(*entry)).member("errorMessage", "Simulated error");
    json.member("token", token).member("paymentStatus", paymentStatusOf(*entry));
    if (entry->hasSavedMethod())
        json.member("cardToken", entry->savedToken()).member("cardUserKey", entry->savedCustomer());
    json.member("signature",
                signatureOf(script, {paymentStatusOf(*entry), std::to_string(entry->number()),
                                     entry->operation.currency.code(), entry->operation.operationId, id,
                                     signedPriceOf(entry->shownMinor()), signedPriceOf(entry->priceMinor()), token}));
    return http::jsonResponse(200, json.take());
}

Response detail(const BankScript& script, const BankBooks& books, const JsonValue& body)
{
    const std::string_view id = body.textOf("conversationId");
    const BankEntry* entry = body.find("paymentId")
                                 ? books.ofNumber(body.textOf("paymentId"))
                                 : books.ofPayment(std::string(body.textOf("paymentConversationId")));
    if (!isCharge(entry) || bootTime() < entry->hiddenUntil)
        return failure("5087", id);
    JsonWriter json = paymentJson(script, *entry, id);
    json.member("paymentStatus", paymentStatusOf(*entry));
    return http::jsonResponse(200, json.take());
}

Response report(const BankBooks& books, const Request& request)
{
    const auto wanted = request.queryValues("paymentConversationId");
    std::string refunds, cancels;
    for (const BankEntry& entry : books.entries()) {
        const bool isRefund = entry.operation.kind == BankKind::Refund;
        if (wanted.size() != 1 || entry.operation.originalOperationId != wanted.front()
            || entry.operation.kind == BankKind::Capture || bootTime() < entry.hiddenUntil)
            continue;
        std::string& list = isRefund ? refunds : cancels;
        list += (list.empty() ? "" : ",")
                + JsonWriter()
                      .number(isRefund ? "refundTxId" : "refundId", entry.number())
                      .member(isRefund ? "refundConversationId" : "cancelConversationId", entry.operation.operationId)
                      .raw("refundPrice", priceOf(entry.shownMinor()))
                      .member("currencyCode", entry.operation.currency.code())
                      .number("refundStatus", entry.status == BankStatus::Booked ? 1 : 0)
                      .take();
    }
    JsonWriter payment;
    if (const BankEntry* paid = books.ofPayment(valueOf(request.query, "paymentConversationId")); isCharge(paid))
        payment.number("paymentId", paid->number()).member("basketId", paid->operation.operationId);
    payment.raw("cancels", "[" + cancels + "]").raw("itemTransactions", R"([{"refunds":[)" + refunds + "]}]");
    const std::string payments = "[" + payment.take() + "]";
    return http::jsonResponse(200, start("success", {}).raw("payments", payments).take());
}

Routed dispatch(const BankCore& bank, const Request& request)
{
    const auto body = parseJson(request.body);
    if (!isSigned(request, bank.rules.secret) || isSigned(request, std::string(kWrongSecret)))
        return failure("1000", {});
    if (!body)
        return failure("11", {});
    const std::string call = request.method + " " + request.path;
    const std::string forms = "POST /payment/iyzipos/checkoutform/";
    if (call == "POST /cardstorage/card")
        return storeCard(*body);
    if (call == "DELETE /cardstorage/card")
        return http::jsonResponse(200, start("success", body->textOf("conversationId")).take());
    if (call == "POST /payment/auth" || call == "POST /payment/preauth")
        return pay(bank.rules, call.ends_with("preauth") ? BankKind::Authorization : BankKind::Charge, *body);
    if (call == forms + "initialize/auth/ecom" || call == forms + "initialize/preauth/ecom")
        return openForm(bank.rules, request, *body, call.ends_with("preauth/ecom"));
    for (const auto& [name, kind] : {std::pair("POST /v2/payment/refund", BankKind::Refund),
                                     {"POST /payment/postauth", BankKind::Capture},
                                     {"POST /payment/cancel", BankKind::Cancellation}}) {
        if (call != name)
            continue;
        const BankEntry* paid = bank.books.ofNumber(body->textOf("paymentId"));
        return isCharge(paid) ? callOf(bank.rules, kind, *body, paid) : failure("5086", body->textOf("conversationId"));
    }
    if (!bank.rules.inquiry)
        return failure("1", {}, 501);
    if (call == forms + "auth/ecom/detail")
        return formDetail(bank.rules, bank.books, *body);
    if (call == "POST /payment/detail")
        return detail(bank.rules, bank.books, *body);
    if (call == "GET /v2/reporting/payment/transactions") {
        JsonWriter page = start("success", {});
        return addIyzicoTransactions(page, bank.books, request) ? http::jsonResponse(200, page.take())
                                                                : failure("11", {});
    }
    return call == "GET /v2/reporting/payment/details" ? report(bank.books, request) : failure("11", {}, 404);
}

} // namespace

void routeIyzico(BankCore& bank, const Request& request, const http::Responder& responder)
{
    std::unique_lock lock(bank.mutex);
    Routed routed = dispatch(bank, request);
    lock.unlock();
    if (auto* call = std::get_if<BankCall>(&routed))
        bank.operate(std::move(*call), responder);
    else
        responder.answer(std::get<Response>(std::move(routed)));
}

} // namespace tekil::sandbox

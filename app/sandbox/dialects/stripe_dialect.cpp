#include "app/sandbox/dialects/stripe_dialect.h"

#include "app/sandbox/dialects/reports.h"
#include "app/sandbox/dialects/stripe_session_form.h"
#include "app/sandbox/test_cards.h"
#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/base/uuid.h"
#include "core/providers/stripe/stripe_amounts.h"

#include <algorithm>

namespace tekil::sandbox {

using http::Request;
using http::Response;

namespace {

constexpr std::string_view kIntents = "/v1/payment_intents";
constexpr std::string_view kSessions = "/v1/checkout/sessions";
constexpr std::string_view kOfDispute = "/v1/disputes/du_";
constexpr std::string_view kOfPayout = "/v1/payouts/po_";
constexpr std::string_view kOfRefund = "/v1/refunds/re_";

Response errorResponse(int status, JsonWriter& error)
{
    Response response = http::jsonResponse(status, JsonWriter().raw("error", error.take()).take());
    response.headers.set("Request-Id", "req_" + hex(randomToken(6)).substr(0, 14));
    return response;
}

Response error(int status, std::string_view type, std::string_view code, const std::string& intent = {})
{
    JsonWriter json;
    json.member("type", type).member("message", "Simulated error: " + std::string(code));
    if (!code.empty())
        json.member("code", code);
    if (!intent.empty())
        json.raw("payment_intent", intent);
    return errorResponse(status, json);
}

Response invalid(std::string_view code)
{
    return error(code == "resource_missing" ? 404 : 400, "invalid_request_error", code);
}

// Like many of Stripe's refusals, it has no code.
Response refusalOf(const InvalidParameter& parameter)
{
    JsonWriter json;
    json.member("type", "invalid_request_error").member("message", parameter.message).member("param", parameter.name);
    return errorResponse(400, json);
}

// A call without metadata is known by its key. A later key of the same operation begins with the same id.
std::string operationOfKey(const std::string* key)
{
    if (!key)
        return "dashboard-" + hex(randomToken(6));
    const std::string id = key->substr(0, Uuid().text().size());
    return Uuid::fromText(id) ? id : *key;
}

std::int64_t unitsOf(std::int64_t minor, Currency currency)
{
    return providers::toStripeAmount(Money(minor, currency)).value();
}

// Any expansion counts as all of them.
bool asksToExpand(const Request& request)
{
    return !valueOf(request.method == "POST" ? formOf(request) : request.query, "expand[0]").empty();
}

std::string_view intentStatusOf(const BankEntry& entry)
{
    switch (entry.statusAt(wallClockUs())) {
    case BankStatus::Booked: return "succeeded";
    case BankStatus::Pending: return "processing";
    case BankStatus::Authorized: return "requires_capture";
    case BankStatus::Declined:
    case BankStatus::Awaiting: return "requires_payment_method";
    case BankStatus::Canceled:
    case BankStatus::Expired: return "canceled";
    }
    return "";
}

std::string chargeJson(const BankEntry& entry, bool expands)
{
    const std::string id = "ch_" + std::to_string(entry.number());
    if (!expands)
        return quoteJson(id);
    JsonWriter card;
    if (entry.hasHeld)
        card.number("capture_before", (entry.untilUs + 999'999) / 1'000'000);
    const char* type = entry.isDebit ? "sepa_debit" : "card";
    if (!entry.isDebit)
        card.member("brand", "visa");
    const std::string details = JsonWriter().member("type", type).raw(type, card.take()).take();
    return JsonWriter().member("id", id).member("object", "charge").raw("payment_method_details", details).take();
}

JsonWriter startObject(std::string_view id, std::string_view object, const BankOperation& operation,
                       std::string_view amountName = "amount")
{
    std::string currency(operation.currency.code());
    for (char& letter : currency)
        letter = static_cast<char>(letter - 'A' + 'a');
    JsonWriter json;
    json.member("id", id).member("object", object).member("currency", currency);
    json.number(amountName, unitsOf(operation.amountMinor, operation.currency));
    json.raw("metadata", JsonWriter().member("operation_id", operation.operationId).take());
    return json;
}

bool isStripeRefund(const BankEntry& entry)
{
    return entry.operation.kind == BankKind::Refund && entry.operation.idempotencyKey.starts_with("pi_");
}

std::string refundJson(const BankEntry& entry)
{
    JsonWriter json = startObject("re_" + std::to_string(entry.number()), "refund", entry.operation);
    json.member("payment_intent", entry.operation.idempotencyKey);
    if (entry.status == BankStatus::Declined)
        return json.member("status", "failed").member("failure_reason", entry.declineCode).take();
    return json.member("status", entry.status == BankStatus::Booked ? "succeeded" : "pending").take();
}

Response disputeResponse(const BankEntry* payment)
{
    return payment && payment->isDisputed() ? http::jsonResponse(200, stripeDisputeJson(*payment))
                                            : invalid("resource_missing");
}

std::string fingerprintOf(const Request& request)
{
    return request.path + "?" + request.body;
}

} // namespace

void StripeDialect::route(const Request& request, const http::Responder& responder)
{
    std::unique_lock lock(m_bank.mutex);
    Routed routed = dispatch(request);
    lock.unlock();
    if (auto* call = std::get_if<BankCall>(&routed))
        m_bank.operate(std::move(*call), responder);
    else
        responder.answer(std::get<Response>(std::move(routed)));
}

StripeDialect::Routed StripeDialect::dispatch(const Request& request)
{
    const std::string* key = request.headers.find("Authorization");
    const std::string& secret = m_bank.rules.secret;
    if (!key || !key->starts_with("Bearer ") || key->ends_with(kWrongSecret)
        || (!secret.empty() && *key != "Bearer " + secret))
        return error(401, "invalid_request_error", "invalid_api_key");
    const std::string& path = request.path;
    const bool isPost = request.method == "POST";
    if (!isPost && !m_bank.rules.inquiry)
        return error(501, "api_error", "no_inquiry");
    if (!isPost && path == "/v1/balance_transactions")
        return stripeBalanceTransactions(m_bank.books, request);
    if (path == "/v1/payouts" || (!isPost && path.starts_with(kOfPayout)))
        return routePayout(request);
    if (path == "/v1/refunds")
        return isPost ? refund(request) : list(request);
    if (path.starts_with(kOfRefund)) {
        const BankEntry* entry = m_bank.books.ofNumber(path.substr(kOfRefund.size()));
        return entry && isStripeRefund(*entry) ? http::jsonResponse(200, refundJson(*entry))
                                               : invalid("resource_missing");
    }
    if (path.starts_with(kOfDispute))
        return disputeResponse(m_bank.books.ofNumber(path.substr(kOfDispute.size())));
    if (path.starts_with(kSessions))
        return routeSession(request);
    if (path == kIntents && isPost)
        return create(request);
    const std::string rest = path.starts_with(kIntents) && path != kIntents ? path.substr(kIntents.size() + 1) : "";
    if (rest == "search")
        return list(request);
    const std::string id = rest.substr(0, rest.find('/')), action = rest.substr(id.size());
    Intent* intent = find(id);
    if (!intent || (isPost ? action != "/confirm" && action != "/cancel" && action != "/capture" : !action.empty()))
        return invalid("resource_missing");
    return routeIntent(request, *intent, action);
}

StripeDialect::Routed StripeDialect::routeIntent(const Request& request, Intent& intent, const std::string& action)
{
    if (action == "/confirm")
        return confirm(request, intent);
    const BankOperation& payment = intent.operation;
    const bool hasHeld = intent.entry && intent.entry->hasHeld;
    if (action == "/capture") {
        const std::int64_t minor = stripeMinorOf(formOf(request), payment.currency, "amount_to_capture");
        if (!hasHeld || minor == 0)
            return invalid(hasHeld ? "parameter_invalid" : "payment_intent_unexpected_state");
        return endHold(request, BankKind::Capture, *intent.entry, minor);
    }
    if (action == "/cancel") {
        if (hasHeld)
            return endHold(request, BankKind::Cancellation, *intent.entry, payment.amountMinor);
        if (intent.isCancelled || (intent.entry && intent.entry->status != BankStatus::Declined))
            return invalid("payment_intent_unexpected_state");
        intent.isCancelled = true;
    }
    return http::jsonResponse(200, intentJson(intent, asksToExpand(request)));
}

StripeDialect::Routed StripeDialect::routeSession(const Request& request)
{
    const bool isPost = request.method == "POST";
    if (request.path == kSessions)
        return isPost ? createSession(request) : invalid("resource_missing");
    const std::string rest = request.path.substr(kSessions.size() + 1), id = rest.substr(0, rest.find('/'));
    const BankEntry* checkout = m_bank.books.ofPage(id);
    if (!checkout || rest.substr(id.size()) != (isPost ? "/expire" : ""))
        return invalid("resource_missing");
    if (!isPost)
        return http::jsonResponse(200, sessionJson(*checkout, asksToExpand(request)));
    BankCall call = endHold(request, BankKind::Cancellation, *checkout, checkout->operation.amountMinor);
    call.intercept = [this, request, checkout]() -> std::optional<Response> {
        if (auto replayed = replay(request))
            return replayed;
        return checkout->statusAt(wallClockUs()) == BankStatus::Awaiting ? std::nullopt : std::optional(invalid(""));
    };
    call.respond = [this, request, checkout](const BankEntry& entry) {
        return entry.status == BankStatus::Declined ? invalid("")
                                                    : store(request, http::jsonResponse(200, sessionJson(*checkout)));
    };
    return call;
}

StripeDialect::Routed StripeDialect::createSession(const Request& request)
{
    auto read = readSessionForm(request, m_bank.rules);
    if (const auto* parameter = std::get_if<InvalidParameter>(&read))
        return replay(request).value_or(refusalOf(*parameter)); // expires_at may have been valid the first time
    BankCall call = callOf(request, std::get<BankOperation>(std::move(read)));
    call.respond = [this, request](const BankEntry& entry) {
        return store(request, entry.status == BankStatus::Declined ? invalid(entry.declineCode)
                                                                   : http::jsonResponse(200, sessionJson(entry)));
    };
    return call;
}

BankCall StripeDialect::endHold(const Request& request, BankKind kind, const BankEntry& payment, std::int64_t minor)
{
    const std::string* key = request.headers.find("Idempotency-Key");
    BankCall call = callOf(request, {.kind = kind,
                                     .idempotencyKey = payment.merchantReference,
                                     .operationId = operationOfKey(key),
                                     .originalOperationId = payment.operation.operationId,
                                     .merchantReference = {},
                                     .amountMinor = minor,
                                     .currency = payment.operation.currency,
                                     .page = {.token = payment.operation.page.token}});
    call.respond = [this, request, &payment](const BankEntry& entry) {
        const std::string intent = intentJson({payment.operation, false, &payment});
        if (entry.status != BankStatus::Declined)
            return store(request, http::jsonResponse(200, intent));
        if (intentStatusOf(payment) != "requires_capture")
            return store(request, error(400, "invalid_request_error", "payment_intent_unexpected_state", intent));
        return store(request, entry.declineCode == "exceeds_authorization"
                                  ? invalid("amount_too_large")
                                  : error(402, "card_error", entry.declineCode, intent));
    };
    return call;
}

Response StripeDialect::create(const Request& request)
{
    if (auto replayed = replay(request))
        return *std::move(replayed);
    const http::Query form = formOf(request);
    const auto currency = Currency::fromCode(upperCaseCode(valueOf(form, "currency")));
    const std::int64_t minor = currency ? stripeMinorOf(form, *currency) : 0;
    if (minor == 0 || valueOf(form, "metadata[operation_id]").empty() || !valueOf(form, "confirm").empty())
        return invalid("parameter_invalid");
    const std::string token = valueOf(form, "payment_method");
    if (!token.starts_with("pm_") && testCardOf(token) == TestCard())
        return error(400, "invalid_request_error", "resource_missing");
    const std::string id = "pi_" + hex(randomToken(9));
    const BankOperation operation{.kind = valueOf(form, "capture_method") == "manual" ? BankKind::Authorization
                                                                                      : BankKind::Charge,
                                  .idempotencyKey = id,
                                  .operationId = valueOf(form, "metadata[operation_id]"),
                                  .originalOperationId = {},
                                  .merchantReference = id,
                                  .amountMinor = minor,
                                  .currency = *currency,
                                  .card = testCardOf(token)};
    return store(request, http::jsonResponse(200, intentJson(m_intents.emplace(id, Intent{operation}).first->second)));
}

BankCall StripeDialect::callOf(const Request& request, BankOperation operation)
{
    return {.operation = std::move(operation),
            .intercept = [this, request] { return replay(request); },
            .respond = {},
            // Stripe stores a 500 under the key. The other errors come before the key is read.
            .fail =
                [this, request](int status, const std::string& code) {
                    Response response = error(status, status < 500 ? "invalid_request_error" : "api_error", code);
                    if (status != 500)
                        return response;
                    const Stored* known = storedFor(request);
                    return known && known->response.status == 500 ? replay(request).value_or(response)
                                                                  : store(request, response);
                }};
}

BankCall StripeDialect::confirm(const Request& request, Intent& intent)
{
    BankCall call = callOf(request, intent.operation);
    call.intercept = [this, request, &intent]() -> std::optional<Response> {
        if (auto replayed = replay(request))
            return replayed;
        return intent.isCancelled || intent.entry ? std::optional(invalid("payment_intent_unexpected_state"))
                                                  : std::nullopt;
    };
    call.respond = [this, request, &intent](const BankEntry& entry) {
        intent.entry = &entry;
        return store(request, entry.status == BankStatus::Declined
                                  ? error(402, "card_error", entry.declineCode, intentJson(intent))
                                  : http::jsonResponse(200, intentJson(intent, asksToExpand(request))));
    };
    return call;
}

StripeDialect::Routed StripeDialect::refund(const Request& request)
{
    const http::Query form = formOf(request);
    const Intent* intent = find(valueOf(form, "payment_intent"));
    if (!intent)
        return invalid("resource_missing");
    const BankOperation& charge = intent->operation;
    const std::string id = valueOf(form, "metadata[operation_id]");
    const std::int64_t minor = stripeMinorOf(form, charge.currency);
    if (minor == 0)
        return invalid("parameter_invalid");
    BankCall call = callOf(request, {.kind = BankKind::Refund,
                                     .idempotencyKey = charge.merchantReference, // lists find it by its intent
                                     .operationId = id.empty() ? "dashboard-" + hex(randomToken(6)) : id,
                                     .originalOperationId = charge.operationId,
                                     .merchantReference = {},
                                     .amountMinor = minor,
                                     .currency = charge.currency});
    call.respond = [this, request](const BankEntry& entry) {
        return entry.declineCode == "exceeds_capture" ? invalid("")
                                                      : store(request, http::jsonResponse(200, refundJson(entry)));
    };
    return call;
}

StripeDialect::Routed StripeDialect::routePayout(const Request& request)
{
    if (request.path.starts_with(kOfPayout)) {
        const BankEntry* entry = m_bank.books.ofNumber(request.path.substr(kOfPayout.size()));
        return entry && entry->merchantReference == kStripePayoutMark
                   ? http::jsonResponse(200, stripePayoutJson(*entry))
                   : invalid("resource_missing");
    }
    if (request.method != "POST")
        return stripePayouts(m_bank.books, request);
    const http::Query form = formOf(request);
    const auto currency = Currency::fromCode(upperCaseCode(valueOf(form, "currency")));
    const std::int64_t minor = currency ? stripeMinorOf(form, *currency) : 0;
    const std::string id = valueOf(form, "metadata[operation_id]"), destination = valueOf(form, "destination");
    if (minor == 0)
        return invalid("parameter_invalid");
    if (!destination.empty() && !destination.starts_with("ba_") && !destination.starts_with("card_"))
        return error(400, "invalid_request_error", "resource_missing");
    BankCall call = callOf(request, {.kind = BankKind::Withdrawal,
                                     .idempotencyKey = "payout-" + hex(randomToken(9)),
                                     .operationId = id.empty() ? "dashboard-" + hex(randomToken(6)) : id,
                                     .originalOperationId = {},
                                     .merchantReference = std::string(kStripePayoutMark),
                                     .amountMinor = minor,
                                     .currency = *currency,
                                     .destination = destination});
    call.respond = [this, request](const BankEntry& entry) {
        return store(request, http::jsonResponse(200, stripePayoutJson(entry)));
    };
    return call;
}

// The refunds of an intent, or the intents that a search finds. Both lag for a rule's notFoundMs.
Response StripeDialect::list(const Request& request) const
{
    std::string items;
    const auto add = [&items](const BankEntry* entry, const std::string& json) {
        if (!entry || bootTime() >= entry->hiddenUntil)
            items += (items.empty() ? "" : ",") + json;
    };
    if (request.path == "/v1/refunds") {
        for (const BankEntry& entry : m_bank.books.entries())
            if (isStripeRefund(entry) && entry.operation.idempotencyKey == valueOf(request.query, "payment_intent"))
                add(&entry, refundJson(entry));
    } else {
        const auto isWanted = [&request](const BankOperation& payment) {
            return valueOf(request.query, "query") == "metadata['operation_id']:'" + payment.operationId + "'";
        };
        for (const auto& [id, intent] : m_intents)
            if (intent.operation.kind != BankKind::Checkout && isWanted(intent.operation))
                add(intent.entry, intentJson(intent, asksToExpand(request)));
        for (const BankEntry& entry : m_bank.books.entries())
            if (entry.operation.page.dialect == BankDialect::Stripe && entry.isAttempted() && isWanted(entry.operation))
                add(&entry, intentJson({entry.operation, false, &entry}, asksToExpand(request)));
    }
    return http::jsonResponse(200, R"({"object":"list","has_more":false,"data":[)" + items + "]}");
}

// After a restart, only the confirmed intents are in the books.
StripeDialect::Intent* StripeDialect::find(const std::string& id)
{
    if (const auto known = m_intents.find(id); known != m_intents.end())
        return &known->second;
    for (const BankEntry& entry : m_bank.books.entries())
        if (id.starts_with("pi_") && isPayment(entry.operation.kind) && entry.merchantReference == id)
            return &m_intents.emplace(id, Intent{entry.operation, false, &entry}).first->second;
    return nullptr;
}

std::string StripeDialect::intentJson(const Intent& intent, bool expands)
{
    const std::string& id = intent.operation.merchantReference;
    JsonWriter json = startObject(id, "payment_intent", intent.operation);
    json.member("client_secret", id + "_secret_simulated");
    const BankEntry* entry = intent.entry;
    if (entry)
        json.raw("latest_charge", chargeJson(*entry, expands));
    if (entry && entry->status == BankStatus::Booked)
        json.number("amount_received", unitsOf(entry->shownMinor(), intent.operation.currency));
    if (entry && entry->hasSavedMethod()) {
        json.member("payment_method", entry->savedToken()).member("customer", entry->savedCustomer());
        json.member("setup_future_usage", "off_session");
    } else if (entry && entry->isPaid() && !intent.operation.page.customer.empty()) {
        json.member("payment_method", "pm_once_" + std::to_string(entry->number()))
            .member("customer", entry->savedCustomer());
    }
    if (intent.isCancelled)
        json.member("cancellation_reason", "abandoned");
    if (entry && !entry->declineCode.empty())
        json.raw("last_payment_error", JsonWriter()
                                           .member("type", "card_error")
                                           .member("code", "card_declined")
                                           .member("decline_code", entry->declineCode)
                                           .take());
    return json
        .member("status", intent.isCancelled ? "canceled"
                          : entry            ? intentStatusOf(*entry)
                                             : "requires_confirmation")
        .take();
}

std::string StripeDialect::sessionJson(const BankEntry& checkout, bool expands)
{
    const BankOperation& operation = checkout.operation;
    const BankStatus status = checkout.statusAt(wallClockUs());
    JsonWriter json = startObject(operation.page.token, "checkout.session", operation, "amount_total");
    json.member("payment_status", status == BankStatus::Booked ? "paid" : "unpaid");
    if (checkout.isAttempted())
        json.raw("payment_intent",
                 expands ? intentJson({operation, false, &checkout}, true) : quoteJson(operation.merchantReference));
    if (status == BankStatus::Awaiting)
        json.member("url", operation.page.url).number("expires_at", (checkout.untilUs + 999'999) / 1'000'000);
    const bool isOpen = status == BankStatus::Awaiting || status == BankStatus::Pending;
    return json.member("status", checkout.isPaid() ? "complete" : isOpen ? "open" : "expired").take();
}

const StripeDialect::Stored* StripeDialect::storedFor(const Request& request) const
{
    const std::string* key = request.headers.find("Idempotency-Key");
    const auto known = key && m_bank.rules.idempotent ? m_keys.find(*key) : m_keys.end();
    const auto& lifetime = m_bank.rules.forgetKeysAfter;
    if (known == m_keys.end() || (lifetime && bootTime() - known->second.at >= *lifetime))
        return nullptr;
    return &known->second;
}

std::optional<Response> StripeDialect::replay(const Request& request)
{
    const Stored* known = storedFor(request);
    if (!known)
        return std::nullopt;
    if (known->request != fingerprintOf(request))
        return error(400, "idempotency_error", "key_reused");
    ++m_bank.books.counts.replayed;
    Response response = known->response;
    response.headers.set("Idempotent-Replayed", "true");
    return response;
}

Response StripeDialect::store(const Request& request, Response response)
{
    if (const std::string* key = request.headers.find("Idempotency-Key"))
        m_keys.insert_or_assign(*key, Stored{fingerprintOf(request), response, bootTime()});
    return response;
}

} // namespace tekil::sandbox

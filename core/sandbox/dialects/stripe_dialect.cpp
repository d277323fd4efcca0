#include "core/sandbox/dialects/stripe_dialect.h"

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/providers/stripe/stripe_amounts.h"
#include "core/sandbox/dialects/reports.h"

#include <algorithm>

namespace tekil::sandbox {

using http::Request;
using http::Response;

namespace {

constexpr std::string_view kIntents = "/v1/payment_intents";
constexpr std::string_view kOfRefund = "/v1/refunds/re_";

Response error(int status, std::string_view type, std::string_view code, const std::string& intent = {})
{
    JsonWriter json;
    json.member("type", type).member("message", "Simulated error: " + std::string(code));
    if (!code.empty())
        json.member("code", code);
    if (!intent.empty())
        json.raw("payment_intent", intent);
    return http::jsonResponse(status, JsonWriter().raw("error", json.take()).take());
}

Response invalid(std::string_view code)
{
    return error(code == "resource_missing" ? 404 : 400, "invalid_request_error", code);
}

// 0 if it is no amount.
std::int64_t minorOf(const http::Query& form, Currency currency)
{
    const auto money = Money::fromDecimal(providers::fromStripeAmount(valueOf(form, "amount"), currency), currency);
    return money && money->minor() > 0 && providers::toStripeAmount(*money) ? money->minor() : 0;
}

JsonWriter startObject(std::string_view id, std::string_view object, const BankOperation& operation)
{
    std::string currency(operation.currency.code());
    for (char& letter : currency)
        letter = static_cast<char>(letter - 'A' + 'a');
    JsonWriter json;
    json.member("id", id).member("object", object).member("currency", currency);
    json.number("amount", providers::toStripeAmount(Money(operation.amountMinor, operation.currency)).value());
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
    if (!key || !key->starts_with("Bearer ") || (!secret.empty() && *key != "Bearer " + secret))
        return error(401, "invalid_request_error", "invalid_api_key");
    const std::string& path = request.path;
    const bool isPost = request.method == "POST";
    if (!isPost && !m_bank.rules.inquiry)
        return error(501, "api_error", "no_inquiry");
    if (!isPost && path == "/v1/balance_transactions")
        return stripeBalanceTransactions(m_bank.books, request);
    if (!isPost && path == "/v1/payouts")
        return stripePayouts(m_bank.books, request);
    if (path == "/v1/refunds")
        return isPost ? refund(request) : list(request);
    if (path.starts_with(kOfRefund)) {
        const BankEntry* entry = m_bank.books.ofNumber(path.substr(kOfRefund.size()));
        return entry && isStripeRefund(*entry) ? http::jsonResponse(200, refundJson(*entry))
                                               : invalid("resource_missing");
    }
    if (path == kIntents && isPost)
        return create(request);
    const std::string rest = path.starts_with(kIntents) && path != kIntents ? path.substr(kIntents.size() + 1) : "";
    if (rest == "search")
        return list(request);
    const std::string id = rest.substr(0, rest.find('/')), action = rest.substr(id.size());
    Intent* intent = find(id);
    if (!intent || (isPost ? action != "/confirm" && action != "/cancel" : !action.empty()))
        return invalid("resource_missing");
    if (action == "/confirm")
        return confirm(request, *intent);
    if (action == "/cancel") {
        if (intent->isCancelled || (intent->entry && intent->entry->status != BankStatus::Declined))
            return invalid("payment_intent_unexpected_state");
        intent->isCancelled = true;
    }
    return http::jsonResponse(200, intentJson(*intent));
}

Response StripeDialect::create(const Request& request)
{
    if (auto replayed = replay(request))
        return *std::move(replayed);
    const http::Query form = formOf(request);
    const auto currency = Currency::fromCode(upperCaseCode(valueOf(form, "currency")));
    const std::int64_t minor = currency ? minorOf(form, *currency) : 0;
    if (minor == 0 || valueOf(form, "metadata[operation_id]").empty() || !valueOf(form, "confirm").empty())
        return invalid("parameter_invalid");
    if (!valueOf(form, "payment_method").starts_with("pm_"))
        return error(400, "invalid_request_error", "resource_missing");
    const std::string id = "pi_" + hex(randomToken(9));
    const BankOperation operation{.idempotencyKey = id,
                                  .operationId = valueOf(form, "metadata[operation_id]"),
                                  .originalOperationId = {},
                                  .merchantReference = id,
                                  .amountMinor = minor,
                                  .currency = *currency};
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
                    const Response response = error(status, status < 500 ? "invalid_request_error" : "api_error", code);
                    return status == 500 ? store(request, response) : response;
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
                                  : http::jsonResponse(200, intentJson(intent)));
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
    const std::int64_t minor = minorOf(form, charge.currency);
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
        for (const auto& [id, intent] : m_intents)
            if (valueOf(request.query, "query") == "metadata['operation_id']:'" + intent.operation.operationId + "'")
                add(intent.entry, intentJson(intent));
    }
    return http::jsonResponse(200, R"({"object":"list","has_more":false,"data":[)" + items + "]}");
}

// After a restart, only the confirmed intents are in the books.
StripeDialect::Intent* StripeDialect::find(const std::string& id)
{
    if (const auto known = m_intents.find(id); known != m_intents.end())
        return &known->second;
    for (const BankEntry& entry : m_bank.books.entries())
        if (id.starts_with("pi_") && entry.operation.kind == BankKind::Charge && entry.merchantReference == id)
            return &m_intents.emplace(id, Intent{entry.operation, false, &entry}).first->second;
    return nullptr;
}

std::string StripeDialect::intentJson(const Intent& intent)
{
    const std::string& id = intent.operation.merchantReference;
    JsonWriter json = startObject(id, "payment_intent", intent.operation);
    json.member("client_secret", id + "_secret_simulated");
    const BankEntry* entry = intent.entry;
    if (entry)
        json.member("latest_charge", "ch_" + std::to_string(entry->number()));
    if (entry && entry->status == BankStatus::Declined)
        json.raw("last_payment_error", JsonWriter()
                                           .member("type", "card_error")
                                           .member("code", "card_declined")
                                           .member("decline_code", entry->declineCode)
                                           .take());
    return json
        .member("status", intent.isCancelled                      ? "canceled"
                          : !entry                                ? "requires_confirmation"
                          : entry->status == BankStatus::Booked   ? "succeeded"
                          : entry->status == BankStatus::Declined ? "requires_payment_method"
                                                                  : "processing")
        .take();
}

std::optional<Response> StripeDialect::replay(const Request& request)
{
    const std::string* key = request.headers.find("Idempotency-Key");
    const auto known = key && m_bank.rules.idempotent ? m_keys.find(*key) : m_keys.end();
    const auto& lifetime = m_bank.rules.forgetKeysAfter;
    if (known == m_keys.end() || (lifetime && bootTime() - known->second.at >= *lifetime))
        return std::nullopt;
    if (known->second.request != fingerprintOf(request))
        return error(400, "idempotency_error", "key_reused");
    ++m_bank.books.counts.replayed;
    Response response = known->second.response;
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

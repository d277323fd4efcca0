#include "core/providers/stripe/stripe_disputes.h"

#include "core/base/clock.h"
#include "core/http/client.h"
#include "core/providers/adapter.h"
#include "core/providers/stripe/stripe_amounts.h"

namespace tekil::providers {

namespace {

// Only the balance transactions of an unlisted status move money.
std::string_view statusOf(std::string_view status)
{
    if (status == "won")
        return "dispute_won";
    if (status == "lost")
        return "dispute_lost";
    if (status == "warning_closed" || status == "prevented")
        return "dispute_inquiry_closed";
    const bool isOpen = status.ends_with("needs_response") || status.ends_with("under_review");
    return isOpen && !status.starts_with("warning_") ? "disputed" : "dispute_inquiry";
}

void addMoney(JsonWriter& json, const JsonValue& object)
{
    const std::string code = upperCaseCode(object.textOf("currency"));
    const auto currency = Currency::fromCode(code);
    json.member("currency", code)
        .member("amount", currency ? fromStripeAmount(object.textOf("amount"), *currency) : "");
    if (currency && object.at("fee").isNumber())
        json.member("fee", fromStripeAmount(object.textOf("fee"), *currency));
}

std::string movementsOf(const JsonValue& transactions)
{
    std::string movements;
    for (const JsonValue& transaction : transactions.items) {
        JsonWriter json;
        addMoney(json.member("id", transaction.textOf("id")), transaction);
        movements.append(movements.empty() ? "" : ",").append(json.take());
    }
    return "[" + movements + "]";
}

} // namespace

std::string translateStripeDispute(const JsonValue& dispute)
{
    constexpr std::int64_t kLatestSecond = 32'000'000'000; // before the year 3000
    const std::string_view id = dispute.textOf("id"), status = dispute.textOf("status");
    const std::string intent = stripeIdOf(dispute.at("payment_intent")), charge = stripeIdOf(dispute.at("charge"));
    const bool isTest = dispute.at("livemode").isBool() && !dispute.at("livemode").boolean;
    JsonWriter json;
    json.member("status", statusOf(status))
        .member("disputeReference", id)
        .member("providerReference", intent.empty() ? charge : intent)
        .raw("otherReferences", "[" + quoteJson(charge) + "]")
        .member("reason", dispute.textOf("reason"))
        .boolean("isAnswered", status.ends_with("under_review"))
        .member("disputeUrl", std::string("https://dashboard.stripe.com/") + (isTest ? "test/" : "") + "disputes/"
                                  + http::percentEncode(id));
    addMoney(json, dispute);
    // Zero means that no response is allowed.
    if (const auto due = minorFromDecimal(dispute.at("evidence_details").textOf("due_by"), 0);
        due && *due > 0 && *due < kLatestSecond)
        json.member("evidenceDueAt", rfc3339(*due * 1'000'000));
    if (const JsonValue& transactions = dispute.at("balance_transactions"); transactions.isArray())
        json.raw("movements", movementsOf(transactions));
    return json.take();
}

} // namespace tekil::providers

#include "core/providers/stripe/stripe_objects.h"

#include "core/base/clock.h"
#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_disputes.h"

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

std::string amountOf(const JsonValue& object, std::string_view name)
{
    const auto currency = Currency::fromCode(upperCaseCode(object.textOf("currency")));
    return currency ? fromStripeAmount(object.textOf(name), *currency) : "";
}

// Of an intent whose page is closed. The customer's action is then a transfer, or paying a voucher.
const char* pendingReasonOf(const JsonValue& intent)
{
    if (intent.textOf("status") == "requires_action")
        return "bank_transfer";
    return intent.at("latest_charge").at("payment_method_details").textOf("type") == "card" ? "processing"
                                                                                            : "bank_debit";
}

// Empty unless it is a plausible number of Unix seconds.
std::string timeOf(std::string_view text)
{
    constexpr std::int64_t kYear2200 = 7'258'118'400;
    const auto seconds = minorFromDecimal(text, 0);
    return seconds && *seconds > 0 && *seconds < kYear2200 ? rfc3339(*seconds * 1'000'000) : "";
}

} // namespace

std::string declineCodeOf(const JsonValue& error)
{
    return std::string(error.textOf(error.textOf("decline_code").empty() ? "code" : "decline_code"));
}

Report readObject(const JsonValue& object)
{
    const std::string_view status = object.textOf("status");
    Report report{.operationId = std::string(object.at("metadata").textOf("operation_id")),
                  .reference = std::string(object.textOf("id")),
                  .currency = upperCaseCode(object.textOf("currency")),
                  .providerStatus = std::string(status),
                  .aliases = {stripeIdOf(object.at("latest_charge"))}};
    const bool hasReceived = status == "succeeded" && object.at("amount_received").isNumber();
    report.amount = amountOf(object, hasReceived ? "amount_received" : "amount");
    if (object.textOf("object") == "refund") {
        report.kind = OperationKind::Refund;
        report.paymentReference = stripeIdOf(
            object.at(object.at("payment_intent").isNull() ? "charge" : "payment_intent"));
        report.code = object.textOf(status == "pending" ? "pending_reason" : "failure_reason");
        report.status = status == "succeeded"                                ? Status::Done
                        : status == "failed" || status == "canceled"         ? Status::Declined
                        : status == "pending" || status == "requires_action" ? Status::Pending
                                                                             : Status::Unrecognized;
    } else if (object.textOf("object") != "payment_intent") {
        return {};
    } else if (status == "succeeded") {
        report.status = Status::Done;
    } else if (const JsonValue& error = object.at("last_payment_error");
               status == "canceled" || (status == "requires_payment_method" && error.isObject())) {
        report.status = Status::Declined;
        report.code = error.isObject() ? declineCodeOf(error) : "canceled";
    } else if (status == "requires_confirmation" || status == "requires_payment_method") {
        report.status = Status::Prepared;
    } else if (status == "processing" || status == "requires_action" || status == "requires_capture") {
        report.status = Status::Pending;
    }
    if (status == "requires_action")
        report.code = kCustomerAction;
    return report;
}

Report readPayout(const JsonValue& payout)
{
    if (payout.textOf("object") != "payout" || payout.at("automatic").boolean)
        return {};
    const std::string_view status = payout.textOf("status");
    Report report{.kind = OperationKind::Withdrawal,
                  .operationId = std::string(payout.at("metadata").textOf("operation_id")),
                  .reference = std::string(payout.textOf("id")),
                  .amount = amountOf(payout, "amount"),
                  .currency = upperCaseCode(payout.textOf("currency")),
                  .providerStatus = std::string(status)};
    if (status == "paid") {
        report.status = Status::Done;
    } else if (status == "pending" || status == "in_transit") {
        report.status = Status::Pending;
    } else if (status == "failed" || status == "canceled") {
        report.status = Status::Returned;
        report.code = payout.textOf("failure_code").empty() ? status : payout.textOf("failure_code");
    }
    return report;
}

Report readStagedIntent(const JsonValue& intent, OperationKind kind)
{
    if (intent.textOf("object") != "payment_intent")
        return {};
    Report report = readObject(intent);
    report.kind = kind;
    const JsonValue& charge = intent.at("latest_charge");
    // Tekil cancels an intent that was never confirmed as abandoned.
    const bool neverHeld = intent.at("last_payment_error").isObject()
                           || (charge.isNull() && intent.textOf("cancellation_reason") == "abandoned");
    if (report.providerStatus == "requires_capture") {
        report.status = Status::Authorized;
        if (intent.at("amount_capturable").isNumber())
            report.amount = amountOf(intent, "amount_capturable");
        report.until = timeOf(charge.at("payment_method_details").at("card").textOf("capture_before"));
    } else if (report.providerStatus == "canceled" && !neverHeld) {
        report.status = Status::Lapsed;
    }
    // Without a Customer, Stripe has not saved the card.
    const std::string token = stripeIdOf(intent.at("payment_method")), customer = stripeIdOf(intent.at("customer"));
    if (kind == OperationKind::Checkout && !token.empty() && !customer.empty()
        && (report.status == Status::Done || report.status == Status::Authorized)) {
        report.method.add("token", token);
        report.method.add("customer", customer);
    }
    return report;
}

Report readSession(const JsonValue& session)
{
    if (session.textOf("object") != "checkout.session")
        return {};
    const std::string_view status = session.textOf("status");
    Report report{.kind = OperationKind::Checkout,
                  .operationId = std::string(session.at("metadata").textOf("operation_id")),
                  .reference = std::string(session.textOf("id")),
                  .amount = amountOf(session, "amount_total"),
                  .currency = upperCaseCode(session.textOf("currency")),
                  .providerStatus = std::string(status)};
    Report intent = readStagedIntent(session.at("payment_intent"), OperationKind::Checkout);
    if (intent.status == Status::Done || intent.status == Status::Authorized) {
        intent.operationId = report.operationId;
        intent.aliases.push_back(report.reference);
        return intent;
    }
    const JsonValue& object = session.at("payment_intent");
    report.lastDeclineCode = declineCodeOf(object.at("last_payment_error"));
    if (status == "open") { // also after a declined card
        report.status = Status::AwaitingCustomer;
        report.redirectUrl = session.textOf("url");
        report.until = timeOf(session.textOf("expires_at"));
    } else if (status == "expired") {
        report.status = intent.providerStatus == "processing" ? Status::Pending : Status::Lapsed;
    } else if (status == "complete") {
        report.status = intent.providerStatus == "canceled" ? Status::Lapsed
                        : intent.status == Status::Declined ? Status::Declined
                                                            : Status::Pending;
        report.code = intent.code;
    }
    if (report.status != intent.status || (report.status != Status::Pending && report.status != Status::Declined))
        return report;
    if (report.status == Status::Pending)
        report.code = pendingReasonOf(object);
// Reports name a direct debit by its intent, even if it fails.
    report.aliases = intent.aliases;
    report.aliases.push_back(report.reference);
    report.reference = intent.reference;
    return report;
}

} // namespace tekil::providers::stripe

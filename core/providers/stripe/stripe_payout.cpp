// A withdrawal as a manual payout to the Stripe account's own bank account or card.
#include "core/providers/id_time.h"
#include "core/providers/stripe/stripe_amounts.h"
#include "core/providers/stripe/stripe_flow.h"
#include "core/providers/stripe/stripe_objects.h"

#include <array>

namespace tekil::providers::stripe {

namespace {

using Status = Report::Status;

// The common rules reject balance_insufficient, payouts_not_allowed and an unknown destination.
constexpr std::array kPayoutRules{ErrorRule{"402", "card_error", "", Status::Rejected}};
constexpr std::int64_t kClockMarginSeconds = 3'600; // by which the engine's clock may be ahead of Stripe's

class StripePayout : public StripeFlow {
public:
    StripePayout() : StripeFlow(kPayoutRules) {}

    Result<void> check(const Subject& subject) const override
    {
        if (subject.destination.starts_with("acct_"))
            return Error{ErrorCode::RequestInvalid, "destination.token: Stripe Connect is not supported; name a bank "
                                                    "account or card of the Stripe account, or leave it out"};
        return StripeFlow::check(subject);
    }

    std::optional<http::OutRequest> request(const Subject& subject, std::string_view /*sendBefore*/) const override
    {
        const auto amount = toStripeAmount(subject.amount);
        if (!amount)
            return std::nullopt;
        Form form{{"amount", std::to_string(*amount)},
                  {"currency", currencyOf(subject.amount)},
                  {"metadata[operation_id]", subject.operationId.text()}};
        if (!subject.destination.empty())
            form.emplace_back("destination", subject.destination);
        return post("/v1/payouts", subject.operationId.text(), form);
    }

    // Payouts have no search, so one without an id is looked for among those created since the withdrawal was.
    http::OutRequest inquiry(const Subject& subject) const override
    {
        if (!subject.reference.empty())
            return {.method = "GET", .path = "/v1/payouts/" + http::percentEncode(subject.reference)};
        const std::int64_t since = timeOfId(subject.operationId) / 1'000 - kClockMarginSeconds;
        return {.method = "GET", .path = "/v1/payouts?created[gte]=" + std::to_string(since) + "&limit=100"};
    }

    // Only a complete list shows that there is no payout. Stripe never deletes one, so a 404 for its id means that the
    // API key is another account's.
    Report readInquiry(int status, const JsonValue& body, const Subject& subject) const override
    {
        Report report = StripeFlow::readInquiry(status, body, subject);
        const JsonValue& hasMore = body.at("has_more");
        if (report.status == Status::NotFound && (status != 200 || !hasMore.isBool() || hasMore.boolean))
            return {.kind = subject.kind, .providerStatus = status == 200 ? "incomplete_list" : "resource_missing"};
        return report;
    }

private:
    Report read(const JsonValue& object, const Subject& /*subject*/) const override { return readPayout(object); }
};

} // namespace

const Flow& payoutFlow()
{
    static const StripePayout flow;
    return flow;
}

} // namespace tekil::providers::stripe

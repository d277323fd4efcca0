#include "core/admin/setup/webhooks.h"

#include "core/admin/setup/changes.h"
#include "core/base/sealed_box.h"
#include "core/payments/outbox/webhook_client.h"
#include "core/payments/outbox/webhook_signature.h"

namespace tekil::setup {

namespace {

Change webhookChange(const WebhookChange& wanted, const std::string& action, const std::string& secret)
{
    JsonWriter fields;
    fields.member("change", action);
    if (wanted.url)
        fields.member("webhookUrl", *wanted.url)
            .boolean("allowPrivate", wanted.allowPrivate)
            .boolean("warnedOfLocalhost", true);
    if (action == "rotate_secret")
        fields.number("overlapMs", wanted.overlap.count());
    return {.kind = "change_webhook",
            .name = wanted.merchant,
            .fields = fields.take(),
            .secret = secret,
            .auditName = "merchant.webhook"};
}

} // namespace

Result<std::string> setWebhook(db::Connection& owner, const WebhookChange& wanted, std::string_view by)
{
    if (wanted.url)
        if (const auto checked = messages::checkWebhookUrl(*wanted.url, wanted.allowPrivate); !checked)
            return checked.error();
    const std::string secret = messages::newWebhookSecret();
    const auto stored = wanted.publicKey.empty() ? secret : sealSecret(secret, wanted.publicKey);
    if (!stored)
        return stored.error();

    Change change = wanted.keepSecret ? webhookChange(wanted, wanted.url ? "set" : "enable", {})
                                      : webhookChange(wanted, "rotate_secret", *stored);
    auto outcome = apply(owner, change, by);
    if (outcome && outcome->problem == "no_webhook") {
        if (!wanted.url || wanted.keepSecret)
            return Error{ErrorCode::NotFound, "merchant " + wanted.merchant
                                                  + " has no webhook yet; set one with --url, without --keep-secret"};
        change = webhookChange(wanted, "add", *stored);
        outcome = apply(owner, change, by);
    }
    if (!outcome)
        return outcome.error();
    if (outcome->isRefusal())
        return errorOf(change, *outcome);
    return wanted.keepSecret ? std::string() : messages::secretText(secret);
}

Result<std::int64_t> removeWebhook(db::Connection& owner, const std::string& merchant, std::string_view by)
{
    const Change change{.kind = "change_webhook",
                        .name = merchant,
                        .fields = R"({"change":"remove"})",
                        .auditName = "merchant.webhook_off"};
    const auto outcome = apply(owner, change, by);
    if (!outcome)
        return outcome.error();
    if (outcome->problem == "no_webhook")
        return std::int64_t{0};
    if (outcome->isRefusal())
        return errorOf(change, *outcome);
    return std::int64_t{std::stoll(std::string(outcome->facts.textOf("discarded")))};
}

} // namespace tekil::setup

// tekild admin merchant webhook.
#include "app/daemon/admin_support.h"
#include "app/daemon/setup_support.h"
#include "core/base/duration.h"
#include "core/base/json.h"
#include "core/http/url/url.h"
#include "core/payments/outbox/webhook_client.h"
#include "core/payments/outbox/webhook_endpoints.h"

namespace tekil::daemon {

namespace {

bool isLocalhost(const std::string& text)
{
    const auto parts = url::parse(text, url::Mode::Request);
    return parts && ("." + parts->host).ends_with(".localhost");
}

int removeWebhook(const TargetOptions& target, const std::string& merchant, bool json)
{
    return withOwner(target, [&](db::Connection& connection) {
        const auto discarded = messages::removeWebhook(connection, merchant, runBy());
        if (!discarded)
            return fail(discarded.error());
        return tell(json, JsonWriter().boolean("webhook", false).number("discarded", *discarded).take(),
                    "the webhook of " + merchant
                        + " is off; undelivered events discarded: " + std::to_string(*discarded));
    });
}

} // namespace

int setWebhook(const TargetOptions& target, const AdminOptions& options, bool json)
{
    const WebhookOptions& webhook = options.webhook;
    if (webhook.off)
        return removeWebhook(target, options.name, json);
    if (!webhook.url && !webhook.rotate && !webhook.enable)
        return usage("choose --url, --rotate, --enable or --off");
    if (webhook.url)
        if (const auto checked = messages::checkWebhookUrl(*webhook.url, webhook.allowPrivate); !checked)
            return usage(checked.error().detail);
    if (webhook.url && !webhook.allowPrivate && isLocalhost(*webhook.url))
        std::fputs("tekild: warning: nothing is delivered to localhost without --allow-private\n", stderr);
    const auto overlap = webhook.overlap == "0" || webhook.overlap == "0s" ? std::chrono::milliseconds(0)
                                                                           : readDuration(webhook.overlap);
    if (!overlap)
        return usage("--overlap: " + overlap.error().detail);
    return withOwner(target, [&](db::Connection& connection) {
        const auto key = publicKeyOf(connection, target);
        if (!key)
            return fail(key.error());
        const auto secret = messages::setWebhook(connection,
                                                 {.merchant = options.name,
                                                  .url = webhook.url,
                                                  .allowPrivate = webhook.allowPrivate,
                                                  .keepSecret = webhook.keepSecret || webhook.enable,
                                                  .overlap = *overlap,
                                                  .publicKey = *key},
                                                 runBy());
        if (!secret)
            return fail(secret.error());
        if (secret->empty())
            return tell(json, JsonWriter().null("secret").take(),
                        webhook.enable ? "the webhook is enabled; its kept events are being delivered"
                                       : "the webhook URL is set; its secret is unchanged");
        return tell(json, JsonWriter().member("secret", *secret).take(),
                    "webhook secret of " + options.name + ", shown only once: " + *secret
                        + "\nAny earlier secret stays valid for at most " + webhook.overlap + ".");
    });
}

} // namespace tekil::daemon

// tekild admin merchant webhook.
#include "app/daemon/admin_support.h"
#include "app/daemon/change_command.h"
#include "core/admin/setup/webhooks.h"
#include "core/base/duration.h"
#include "core/base/json.h"
#include "core/http/url/url.h"
#include "core/payments/outbox/webhook_client.h"

#include <CLI/CLI.hpp>

namespace tekil::daemon {

namespace {

struct WebhookOptions {
    std::string merchant;
    std::optional<std::string> url;
    std::string overlap = "24h";
    bool allowPrivate = false, keepSecret = false, rotate = false, enable = false, off = false;
};

bool isLocalhost(const std::string& text)
{
    const auto parts = url::parse(text, url::Mode::Request);
    return parts && ("." + parts->host).ends_with(".localhost");
}

int removeWebhook(const TargetOptions& target, const std::string& merchant, bool json)
{
    return withOwner(target, [&](db::Connection& connection) {
        const auto discarded = setup::removeWebhook(connection, merchant, runBy());
        if (!discarded)
            return fail(discarded.error());
        return tell(json, JsonWriter().boolean("webhook", false).number("discarded", *discarded).take(),
                    "the webhook of " + merchant
                        + " is off; undelivered events discarded: " + std::to_string(*discarded));
    });
}

int changeWebhook(const TargetOptions& target, const WebhookOptions& webhook, bool json)
{
    if (webhook.off)
        return removeWebhook(target, webhook.merchant, json);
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
        const auto secret = setup::setWebhook(connection,
                                              {.merchant = webhook.merchant,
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
                    "webhook secret of " + webhook.merchant + ", shown only once: " + *secret
                        + "\nAny earlier secret stays valid for at most " + webhook.overlap + ".");
    });
}

} // namespace

void addWebhookCommand(const AdminNoun& merchant)
{
    const auto options = std::make_shared<WebhookOptions>();
    WebhookOptions& o = *options;
    const auto help = [](std::string_view field) { return std::string(findDeclaredField(field, "webhook")->help); };
    CLI::App* webhook = merchant.app->add_subcommand("webhook",
                                                     "Sets a merchant's webhook and shows its new secret, once.");
    webhook->add_option("--name", o.merchant, "The merchant")->required();
    CLI::Option* url = webhook->add_option("--url", o.url, help("webhookUrl"));
    webhook->add_flag("--allow-private", o.allowPrivate, help("allowPrivate"))->needs(url);
    CLI::Option* keep = webhook->add_flag("--keep-secret", o.keepSecret, "Changes only the URL")->needs(url);
    CLI::Option* rotate = webhook->add_flag("--rotate", o.rotate, "Replaces only the secret")->excludes(keep);
    webhook->add_option("--overlap", o.overlap, help("overlapMs"))->capture_default_str()->excludes(keep);
    CLI::Option* enable
        = webhook->add_flag("--enable", o.enable, "Resumes an endpoint that returned 410")->excludes(url, rotate);
    webhook->add_flag("--off", o.off, "Removes the webhook and discards its undelivered events")
        ->excludes(url, rotate, enable);
    webhook->callback([options, c = merchant.context] {
        c.chosen = [options, c] { return changeWebhook(c.target, *options, c.json); };
    });
}

} // namespace tekil::daemon

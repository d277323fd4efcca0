#include "app/sandbox/webhook_receiver.h"

#include "core/admin/setup/webhooks.h"

#include <atomic>

namespace tekil::sandbox {

namespace {

// Failures come in runs, so that a retry sometimes fails as well.
constexpr std::uint64_t kCycle = 20, kFailuresPerCycle = 5;

} // namespace

Result<std::unique_ptr<http::Server>> startWebhookReceiver(http::Loop& loop, db::Connection& owner,
                                                           const std::string& merchant)
{
    const auto received = std::make_shared<std::atomic<std::uint64_t>>(0);
    http::ServerOptions options;
    options.handler = [received](const http::Request&, const http::Responder& responder) {
        responder.answer({.status = received->fetch_add(1) % kCycle < kFailuresPerCycle ? 503 : 200});
    };
    auto server = http::Server::start(loop, std::move(options));
    if (!server)
        return server;
    const auto secret = setup::setWebhook(
        owner, {.merchant = merchant, .url = (*server)->url() + "/webhooks", .allowPrivate = true}, "demo");
    if (!secret)
        return secret.error();
    return server;
}

} // namespace tekil::sandbox

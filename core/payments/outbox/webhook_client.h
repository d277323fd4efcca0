// Sends webhook requests concurrently from one thread, through libcurl. Unlike the provider client, it resolves each
// name on its own thread, so a slow name server delays only its own endpoint.
#pragma once

#include "core/base/result.h"
#include "core/payments/outbox/address_policy.h"
#include "core/payments/outbox/proxy.h"
#include "core/payments/outbox/smtp_replies.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace tekil::messages {

struct MailEnvelope {
    std::string sender;
    std::vector<std::string> recipients;
    std::string user, password; // empty: no login
    bool requiresTls = true; // otherwise STARTTLS is used only if the server offers it
};

struct WebhookRequest {
    std::string url;
    bool allowPrivate = false;
    std::vector<std::string> headers = {}; // "name: value"
    std::string body = {};
    std::optional<MailEnvelope> mail = {}; // sends the body through SMTP; run() then blocks while the server accepts it
};

struct WebhookResult {
    std::uint64_t ticket = 0;
    std::optional<std::int64_t> httpStatus = {};
    std::optional<std::string> error = {}; // nothing: the endpoint responded with 2xx, or accepted the mail
    std::chrono::seconds retryAfter = {};
    // These two are as the server sent them, so they may repeat a secret of the request.
    std::string refusalText = {};
    std::vector<RefusedRecipient> refusedRecipients = {}; // without an error, the others got the mail
};

// InvalidArgument. Host names are checked at each delivery instead, after they are resolved.
Result<void> checkWebhookUrl(const std::string& url, bool allowPrivate);

// Follows no redirect and ignores the proxy variables of libcurl. Destroying it abandons the requests in flight.
class WebhookClient {
public:
    using Classify = AddressKind (*)(const std::string&); // tests replace it, since they have no public address

    explicit WebhookClient(std::chrono::milliseconds timeout, Proxy proxy = {}, Classify classify = classifyAddress);
    ~WebhookClient();
    WebhookClient(const WebhookClient&) = delete;
    WebhookClient& operator=(const WebhookClient&) = delete;

    // Returns the ticket that its result will carry.
    std::uint64_t post(WebhookRequest request);
    // Makes progress for `duration`, or until nothing is in flight, and returns what has finished.
    std::vector<WebhookResult> run(std::chrono::milliseconds duration);

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace tekil::messages

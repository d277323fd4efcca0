// One chat webhook or mail server, and the delivery of a message to it.
#pragma once

#include "core/admin/notifications/outcome.h"
#include "core/base/sealed_box.h"

#include <stop_token>

namespace tekil::notifications {

constexpr std::chrono::seconds kTimeout{15};

struct Channel {
    std::string name = {};
    std::string kind = "chat"; // or teams, discord or email
    std::string origin = {}; // scheme, host and port
    bool allowPrivate = false;
    std::string sender = {};
    std::string recipients = {}; // separated by commas
    std::string secret = {}; // as stored; see core/base/channel_secret.h
};

struct Message {
    std::string id; // stays the same when the message is retried
    std::string title;
    std::string body;
};

Message testMessage(const Channel& channel);

// InvalidArgument: the origin is a private address, in any notation. Host names are checked at each delivery.
Result<void> checkPublic(const std::string& origin);

// Fails if the key cannot decrypt the secret, or if the message would leave this host in plain text.
Result<messages::WebhookRequest> requestFor(const Channel& channel, const Message& message,
                                            const std::optional<SecretsKey>& key);

// Blocks for up to kTimeout. The error never contains the secret.
Outcome deliver(const Channel& channel, const Message& message, const std::optional<SecretsKey>& key,
                const messages::Proxy& proxy = {}, const std::stop_token& stop = {});

} // namespace tekil::notifications

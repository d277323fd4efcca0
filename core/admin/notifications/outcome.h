// The result of a delivery, as operators read it.
#pragma once

#include "core/payments/outbox/webhook_client.h"

namespace tekil::notifications {

struct Outcome {
    bool isDelivered = false; // to at least one recipient, so it is not sent again
    std::optional<std::string> error = {}; // also names the refused recipients of a delivered mail
    std::chrono::seconds retryAfter = {};
};

// Quotes the server's refusals on one line, without the request's secrets.
Outcome outcomeOf(const messages::WebhookRequest& request, const messages::WebhookResult& result);

} // namespace tekil::notifications

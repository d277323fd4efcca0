// Sets and removes a merchant's webhook, through the setup changes of changes.h.
#pragma once

#include "core/db/connection.h"

#include <chrono>

namespace tekil::setup {

struct WebhookChange {
    std::string merchant;
    std::optional<std::string> url = {}; // nothing: the URL stays
    bool allowPrivate = false;
    bool keepSecret = false;
    std::chrono::milliseconds overlap = std::chrono::hours(24); // how long earlier secrets still sign
    std::string publicKey = {}; // of the secrets key; without it, an engine that has one encrypts the secret later
};

// Any change but a new secret alone also enables an endpoint that a 410 disabled.
// Returns the new secret as "whsec_…", or an empty string if it is kept. InvalidArgument, NotFound.
Result<std::string> setWebhook(db::Connection& owner, const WebhookChange& wanted, std::string_view by);
// Returns the number of undelivered events that were discarded. NotFound.
Result<std::int64_t> removeWebhook(db::Connection& owner, const std::string& merchant, std::string_view by);

} // namespace tekil::setup

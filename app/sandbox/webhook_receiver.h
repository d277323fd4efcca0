// A demo merchant's webhook endpoint on loopback. It refuses some deliveries, so that the console has retries to show.
#pragma once

#include "core/db/connection.h"
#include "core/http/server.h"

namespace tekil::sandbox {

// Listens on a free port and points the merchant's webhook at it.
Result<std::unique_ptr<http::Server>> startWebhookReceiver(http::Loop& loop, db::Connection& owner,
                                                           const std::string& merchant);

} // namespace tekil::sandbox

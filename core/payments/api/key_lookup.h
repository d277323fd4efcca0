// Finds any kind of object by its idempotency key.
#pragma once

#include "core/payments/api/context.h"

namespace tekil::api {

// The query parameter idempotencyKey, which must be the only one.
bool namesKey(const http::Request& request);
Result<std::string> readKeyParameter(const http::Request& request);

// Responds with a page of the named list that has at most one item; for "payments", with the payment or 404.
// A key of another kind gets 409, because "not found" would invite a second request under a new key.
void sendByKey(const Exchange& exchange, const std::string& key, std::string list);

} // namespace tekil::api

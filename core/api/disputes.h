// The disputes API. Each call is one statement, and returns JSON.
#pragma once

#include "core/db/connection.h"
#include "core/http/message.h"

namespace tekil::api {

// NotFound: the merchant has no such dispute.
Result<std::string> readDispute(db::Connection& connection, std::int64_t merchantId, std::string_view dispute);
// RequestInvalid: the query.
Result<std::string> listDisputes(db::Connection& connection, std::int64_t merchantId, const http::Query& query);

} // namespace tekil::api

// The accounts API and the paged lists. Each call is one statement on the pipeline's lookup connection.
#pragma once

#include "core/db/connection.h"
#include "core/http/message.h"
#include "core/payments/operation.h"

namespace tekil::api {

// Claims the key, opens the wallet and stores the response. `id` makes a repeat after a lost commit recognizable.
Result<payments::Answer> openWallet(db::Connection& connection, std::int64_t merchantId, const std::string& key,
                                    Uuid id, const payments::AccountRequest& request, Uuid instance);

// These return JSON. NotFound: the merchant has no such account or payment. RequestInvalid: the query.
Result<std::string> readAccount(db::Connection& connection, std::int64_t merchantId, std::string_view account);
Result<std::string> listEntries(db::Connection& connection, std::int64_t merchantId, std::string_view account,
                                const http::Query& query);
Result<std::string> listRefunds(db::Connection& connection, std::int64_t merchantId, std::string_view payment,
                                const http::Query& query);

} // namespace tekil::api

// Reads the stored state of operations in batches, for a GET and for a client whose wait is over.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

struct Status {
    Uuid operationId;
    std::string body;
    std::string state;
    int retryAfterSeconds = 1;
    std::optional<std::string> refundedAmount = {}; // not part of the body
    std::optional<std::int64_t> httpStatus = {}; // of the stored response, unless a payment was asked for
};

struct StatusQuery {
    std::int64_t merchantId = 0;
    OperationKind kind = OperationKind::Charge;
    std::optional<Uuid> operationId = {}; // this or the key
    std::optional<std::string> key = {};
    std::function<void(Result<std::optional<Status>>)> onStatus;
    bool isResponse = false; // to a POST
};

Result<void> readStatuses(const Context& context, db::Connection& connection, const std::vector<StatusQuery>& queries);
// The query whose result becomes the response to the operation's client.
StatusQuery statusQueryFor(const OperationPtr& operation);

} // namespace tekil::operations

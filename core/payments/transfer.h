// A transfer needs no provider, so its claim, its posting and its response are one transaction.
#pragma once

#include "core/db/connection.h"
#include "core/payments/outgoing_request.h"

namespace tekil::payments {

struct Transfer {
    std::int64_t merchantId = 0;
    std::string key;
    TransferRequest request;
    Uuid id = Uuid::next(); // recognizes a repeat after a commit in doubt
};

Result<operations::Response> makeTransfer(db::Connection& connection, const Transfer& transfer, Uuid instance);

} // namespace tekil::payments

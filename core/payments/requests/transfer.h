// A transfer needs no provider, so its claim, its posting and its response are one transaction.
#pragma once

#include "core/db/arguments.h"
#include "core/payments/requests/outgoing_request.h"

namespace tekil::payments {

struct Transfer {
    std::int64_t merchantId = 0;
    std::string key;
    TransferRequest request;
    Uuid id = Uuid::next(); // recognizes a repeat after a commit in doubt
};

// For transfers.make, and from its row.
db::Arguments argumentsOf(const Transfer& transfer, Uuid instance);
operations::Response transferResponse(const db::Rows& rows, int row);

} // namespace tekil::payments

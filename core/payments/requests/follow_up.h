// A refund, capture or cancellation becomes a submission once its payment has been read.
#pragma once

#include "core/db/arguments.h"
#include "core/payments/requests/request.h"

#include <variant>

namespace tekil::payments {

struct FollowUp {
    std::int64_t merchantId = 0;
    std::string key;
    Uuid paymentId;
    std::variant<RefundRequest, StepRequest> request;

    // For payments.target. Its row gives the submission, or the response if there is nothing to claim.
    db::Arguments arguments() const;
    std::variant<operations::Submission, operations::Response> resolve(const db::Rows& rows, int row) const;
};

} // namespace tekil::payments

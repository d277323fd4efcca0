// Turns a merchant's capture or cancellation into a submission. Whether the payment allows it is decided at accept.
#pragma once

#include "core/db/connection.h"
#include "core/payments/request.h"

namespace tekil::payments {

// Without its wait and callback. NotFound, or an error of amountOf().
Result<operations::Submission> submissionOf(db::Connection& connection, std::int64_t merchantId, const std::string& key,
                                            Uuid paymentId, const StepRequest& step);

} // namespace tekil::payments

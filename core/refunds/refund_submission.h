// Turns a merchant's refund request into an operation: its currency, provider and account are those of its payment.
#pragma once

#include "core/db/connection.h"
#include "core/payments/request.h"

#include <variant>

namespace tekil::refunds {

// A response instead if an earlier refund has the key and the key's record is gone.
// Errors: Forbidden, NotFound, and those of the amount.
Result<std::variant<operations::Submission, operations::Response>> submissionOf(db::Connection& connection,
                                                                                std::int64_t merchantId,
                                                                                const std::string& key, Uuid paymentId,
                                                                                const payments::RefundRequest& refund);

} // namespace tekil::refunds

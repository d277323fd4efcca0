// A merchant's requests to move money out of an account: a transfer and a withdrawal. Errors and hashes are as for a
// payment.
#pragma once

#include "core/payments/pipeline/submission.h"

namespace tekil::payments {

struct TransferRequest {
    std::string reference;
    Money amount;
    std::int64_t fromAccountId = 0;
    std::int64_t toAccountId = 0;
    std::optional<std::string> description = {};
    std::optional<std::string> metadata = {}; // canonical JSON
};
Result<TransferRequest> readTransferRequest(std::string_view body);
Sha256 canonicalHash(const TransferRequest& request);

Result<operations::Request> readWithdrawalRequest(std::string_view body);
Sha256 withdrawalHash(const operations::Request& request);

} // namespace tekil::payments

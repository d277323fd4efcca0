// A merchant's request for a payment: read exactly, checked, and fingerprinted.
#pragma once

#include "core/payments/pipeline/submission.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tekil::payments {

using PaymentRequest = operations::Request;
using operations::kHashVersion;

// RequestInvalid, AmountInvalid, AmountOverflow, CurrencyInvalid; the detail names the member and says what to do.
Result<PaymentRequest> readPaymentRequest(std::string_view body);

// SHA-256 over the version, the kind of operation and each member that the client sent, length-prefixed, in a fixed
// order; money as minor units. Order, white space, escapes and the form of numbers do not matter; every member does.
Sha256 canonicalHash(const PaymentRequest& request);

// What a merchant sent to have a part of a payment given back. Its amount is read once its payment's currency is known.
struct RefundRequest {
    std::optional<std::string> amountText; // nothing: all that is refundable
    std::optional<std::string> currency; // must be the payment's
    std::optional<std::string> reason; // up to 500 characters
    std::optional<std::string> metadata = {}; // canonical JSON
};

// As readPaymentRequest.
Result<RefundRequest> readRefundRequest(std::string_view body);
// AmountInvalid, AmountOverflow; CurrencyInvalid: it named another currency than its payment's.
Result<Money> amountOf(const RefundRequest& request, Money refundable);
// The kind of operation and its target are in it, so that a key used for something else does not fit.
// A full refund's amount is not, because a retry finds less left.
Sha256 canonicalHash(const RefundRequest& request, std::string_view paymentId, Money amount);

// A capture or a cancellation. Without an amount, it is about the whole payment.
struct StepRequest {
    OperationKind kind = OperationKind::Capture;
    std::optional<std::string> amountText = {};
    std::optional<std::string> currency = {}; // must be the payment's
};

Result<StepRequest> readStepRequest(std::string_view body, OperationKind kind);
Result<Money> amountOf(const StepRequest& request, Money ofPayment);
Sha256 canonicalHash(const StepRequest& request, std::string_view paymentId, Money amount);

// A merchant's request to open a wallet.
struct AccountRequest {
    Currency currency;
    std::optional<std::string> customerId; // up to 128 characters
};

Result<AccountRequest> readAccountRequest(std::string_view body);
Sha256 canonicalHash(const AccountRequest& request);

} // namespace tekil::payments

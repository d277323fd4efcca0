// What a route gives the engine, and the response that it gets back.
#pragma once

#include "core/base/digest.h"
#include "core/base/money.h"
#include "core/base/operation_kind.h"
#include "core/base/uuid.h"
#include "core/providers/checkout.h"
#include "core/providers/text_fields.h"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace tekil::operations {

inline constexpr std::string_view kDefaultPaymentType = "sale";
// The version of the encoding behind request hashes. A stored hash is compared only with one of its own version.
inline constexpr std::int16_t kHashVersion = 1;

// A member that the client did not send is nullopt, so that its default never enters the hash.
struct Request {
    std::string invoiceId; // an integer is its decimal text; of a withdrawal, its reference
    bool invoiceIsNumber = false; // how the response writes it
    Money amount;
    std::optional<std::int64_t> accountId = {};
    std::optional<std::string> customerId = {};
    std::optional<std::string> paymentType = {};
    std::optional<std::string> description = {};
    std::optional<std::string> provider = {}; // its name
    providers::TextFields method = {}; // token and customer; empty where an account pays
    providers::TextFields buyer = {};
    std::optional<std::int64_t> creditAccountId = {}; // the wallet that a token payment tops up
    OperationKind kind = OperationKind::Charge;
    std::optional<Uuid> paymentId = {}; // the existing payment that it acts on
    std::optional<providers::Checkout> checkout = {};
    std::optional<std::string> destination = {}; // a withdrawal's token
    std::optional<std::string> metadata = {}; // canonical JSON
    bool isFullRefund = false; // its amount is provisional until its accept, which takes what is left of the payment

    // Whether the money comes through the provider, and not from an account.
    bool paysByCard() const { return !method.empty() || checkout; }
};

struct Response {
    enum class Kind : std::uint8_t {
        Final, // the stored status and body
        Pending, // Processing or Unknown, as the body says
        InFlight, // the key's first request has no final state yet
        Mismatch, // the key belongs to another request
        Expired, // the key is past its retention
        Duplicate, // another key has this invoice or reference; operationId is that request's
        WrongStatus, // this and the next one: the payment does not allow it; see the error's detail
        ExceedsAuthorized,
        Paused, // after a restore, until an administrator resumes
        Refused, // see the error
    };
    Kind kind = Kind::Refused;
    int status = 0;
    std::string body = {};
    bool replayed = false;
    Uuid operationId = {};
    int retryAfterSeconds = 0; // 0: the problem type's default
    Error error = {ErrorCode::Overloaded, ""};
    std::int64_t refusingProvider = 0; // set if the provider's condition caused the refusal
    std::string_view providerCause = {}; // a literal, as in tekil.provider_refusal
};
using OnResponse = std::function<void(Response)>;

inline Response refused(ErrorCode code, std::string detail)
{
    return {.error = {code, std::move(detail)}};
}

struct Submission {
    std::int64_t merchantId = 0;
    std::string key;
    Request request;
    Sha256 hash = {};
    std::chrono::milliseconds wait{10'000}; // for the final state, before 202
    OnResponse onResponse = {};
};

} // namespace tekil::operations

// One payment on its way through an engine, and what its client is told.
#pragma once

#include "core/base/uuid.h"
#include "core/payments/request.h"
#include "core/providers/provider.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace tekil::payments {

// What a client is told of its request.
struct Answer {
    enum class Kind : std::uint8_t {
        Ended,     // status and body as stored; replayed where they are of an earlier request
        Pending,   // Processing or Unknown: the body tells which
        InFlight,  // the key's first request has not ended
        Mismatch,  // the key belongs to another request
        Expired,   // the key is past its retention
        Duplicate, // another key has paid this: operationId is the first payment's
        Refused,   // nothing was stored, or it is not known: the error says
    };
    Kind kind = Kind::Refused;
    int status = 0;
    std::string body = {};
    bool replayed = false;
    Uuid operationId = {};
    Uuid paymentId = {}; // of a refund's answer: what it gives back a part of
    std::int64_t accountId = 0; // of an opened wallet
    int retryAfterSeconds = 0; // 0: as the refusal's own row says
    Error error = {ErrorCode::Overloaded, ""};
    std::int64_t refusingProvider = 0; // set if the provider's condition caused the refusal
    std::string_view providerCause = {}; // a literal, as in tekil.provider_refusal
};
using OnAnswer = std::function<void(Answer)>;

// A request that has passed the door.
struct Submission {
    std::int64_t merchantId = 0;
    std::string key;
    PaymentRequest request;
    std::chrono::milliseconds wait{10'000}; // for the end, before 202
    OnAnswer onAnswer;
};

// Belongs to one step at a time; only the waiter's side is shared.
class Operation {
public:
    // A new one, under a name of its own.
    explicit Operation(Submission submission) : Operation(Uuid::next(), std::move(submission)) {}
    // One that exists already.
    Operation(Uuid operationId, Submission submission)
        : id(operationId), m_submission(std::move(submission)), m_hash(canonicalHash(m_submission.request))
    {
    }

    const Uuid id;
    const Submission& submission() const { return m_submission; }
    const PaymentRequest& request() const { return m_submission.request; }
    const Sha256& hash() const { return m_hash; }
    // Picks the worker of each step. Requests that name the same payer share one, and are accepted in arrival order.
    std::size_t route() const
    {
        if (!request().method.empty() || recovered)
            return std::hash<std::string>()(m_submission.key);
        return static_cast<std::size_t>(request().accountId.value_or(m_submission.merchantId));
    }
    providers::Subject subject() const
    {
        return {.operationId = id,
                .amount = request().amount,
                .reference = reference,
                .invoiceId = request().invoiceId,
                .method = request().method,
                .buyer = request().buyer,
                .spentKeys = spentKeys};
    }

    // Answers the client once; later answers are dropped.
    void answer(Answer answer)
    {
        if (!m_answered.exchange(true))
            std::exchange(m_submission.onAnswer, nullptr)(std::move(answer)); // and lets the client's connection go
    }
    bool isAnswered() const { return m_answered; }

    // From here on the client may be told "accepted, being worked on".
    std::atomic<bool> accepted = false;
    std::atomic<bool> due = false; // the client's wait is over
    bool recovered = false; // taken over: nobody waits for it here
    bool afterEnd = false; // it has failed: it is asked for what may contradict that
    bool counted = false; // among its provider's; guarded by the pipeline's mutex
    bool asked = false; // the proof comes from an inquiry
    bool sendIfNotFound = false; // an inquiry that finds nothing is followed by the same request again
    bool graceOver = false; // what is asked for from now on and not found was never charged
    std::atomic<bool> wasSent = false; // an attempt of it was committed here
    std::atomic<bool> lost = false; // another engine has gone on with it: no side effect any more

    bool asksFirst = false; // taken over without a recorded attempt, which an undetected restore may have lost
    bool lacksToken = false; // taken over with a token that this engine cannot decrypt, so it must not send
    std::int64_t providerId = 0;
    std::int32_t leastProviderVersion = 0; // older settings are loaded again before they are used
    std::int32_t providerVersion = 0; // of the settings that it was last prepared or sent with
    std::int64_t sent = 0; // attempts that may have reached the provider before it was taken over
    std::string reference; // the provider's id of the charge, once known
    int spentKeys = 0; // see providers::Subject
    bool isDeferred = false; // the provider has responded that it did not execute a request
    std::chrono::nanoseconds retryAt{}; // bootTime() at which that response's Retry-After ends
    bool deadlineChecked = false; // since it was taken over
    std::int64_t epoch = 1;
    int tries = 0; // of the present step
    std::chrono::nanoseconds started{}; // bootTime() when it came or was taken over
    std::chrono::nanoseconds renewed{}; // bootTime() before the last renewal; guarded by the pipeline's mutex
    std::string chargeBody;
    std::unique_ptr<providers::Slot> slot;
    int attempt = 0; // 0: none is open
    std::chrono::nanoseconds attemptBegan{}; // bootTime() before it was committed
    std::chrono::nanoseconds sendBefore{}; // bootTime() from which on its first byte is late
    std::string proof;
    providers::ChargeOutcome outcome;

private:
    Submission m_submission;
    Sha256 m_hash;
    std::atomic<bool> m_answered = false;
};
using OperationPtr = std::shared_ptr<Operation>;

} // namespace tekil::payments

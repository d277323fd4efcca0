// One operation while this engine works on it. One step owns it at a time; other threads use only its atomics.
#pragma once

#include "core/payments/pipeline/submission.h"
#include "core/providers/provider.h"

#include <atomic>
#include <memory>
#include <utility>

namespace tekil::operations {

// How this engine came by an operation.
enum class Origin : std::uint8_t {
    Request,
    Queue, // accepted elsewhere and never sent
    Takeover,
    LateInquiry, // it is final; the inquiry follows its page or hold, or looks for a contradiction
};

enum class Progress : std::uint8_t { Claimed, Accepted, PossiblySent };

// What follows an inquiry in which the provider does not find the operation.
enum class IfNotFound : std::uint8_t {
    StayUnknown,
    Fail, // no attempt can still arrive
    Resend, // the same bytes under the same key
    Send, // no attempt is recorded, but an undetected restore may have lost one, so the inquiry comes first
};

// See tekil.finish_operations.
struct Outcome {
    enum class Kind : std::uint8_t {
        Captured,
        Declined,
        Refused,
        Unknown,
        NotSent,
        Expired,
        NotFound,
        Left,
        Authorized,
        AwaitingCustomer,
        Lapsed,
        Returned
    };
    Kind kind = Kind::Unknown;
    providers::ChargeOutcome details = {};
    bool isFromInquiry = false;

    static Outcome of(providers::ChargeOutcome details, bool isFromInquiry = false);
    static Outcome nothingSent(Kind kind) { return {kind, {.proof = providers::Proof::NotSent, .code = "not_sent"}}; }
    static Outcome pageOverdue() { return {Kind::Left, {.code = "no_page"}}; } // see tekil.lacks_page
    bool isFinal() const;
};
std::string_view nameOf(Outcome::Kind kind);

// A committed attempt. The times are bootTime().
struct Attempt {
    int number = 0; // 0: none is open
    std::chrono::nanoseconds began{}; // before its commit
    std::chrono::nanoseconds deadline{}; // of its first byte
    std::string sendBefore = {}; // the same, for the provider
};

// What the claim has resolved for a request.
struct Parties {
    std::string merchant = {}; // its name
    std::optional<std::int64_t> payer = {}; // the account, which may be the merchant's default
};

class Operation {
public:
    Operation(Uuid operationId, Submission submission, Origin cameFrom);

    const Submission& submission() const { return m_submission; }
    const Request& request() const { return m_submission.request; }
    providers::Subject subject() const;
    // Picks the worker of each step. Requests that name the same payer share one, and are accepted in arrival order.
    std::size_t route() const;
    bool isCharge() const { return request().kind == OperationKind::Charge; }
    bool isNewPayment() const { return isCharge() || startsStages(request().kind); }
    bool isRecovered() const { return origin == Origin::Takeover || origin == Origin::LateInquiry; }
    bool isAccepted() const { return progress != Progress::Claimed; }

    // Only for a full refund, before it counts as accepted.
    void setAmount(Money amount) { m_submission.request.amount = amount; }

    // A checkout that this engine has accepted for a client. It fails if it has no page when the client's wait is over.
    bool isRequestedCheckout() const
    {
        return origin == Origin::Request && request().kind == OperationKind::Checkout && isAccepted();
    }
    bool isPageOverdue() const;

    // Only the first response reaches the client.
    void respond(Response response);
    bool hasResponded() const { return m_hasResponded; }

    const Uuid id;
    const Origin origin;
    const std::chrono::nanoseconds started; // bootTime()
    std::atomic<Progress> progress = Progress::Claimed;
    std::atomic<bool> isWaitOver; // the client gets 202 from now on
    // A checkout's first call has until then, even if the wait is shorter. Zero once a call has failed.
    std::atomic<std::chrono::nanoseconds> pageDueAt = std::chrono::nanoseconds::max();
    std::int64_t epoch = 1;
    std::atomic<bool> isLeaseLost = false; // no side effect may follow
    int tries = 0; // of the current step
    bool wasUnknown = false; // when this engine took it over

    // The provider call.
    struct Call {
        std::int64_t providerId = 0;
        std::int32_t leastVersion = 0; // older provider settings are loaded again before they are used
        std::int32_t version = 0; // of the settings that it was last prepared or sent with
        Parties parties;
        std::string body;
        std::string reference; // the provider's id of the operation, once known
        std::string paymentReference;
        std::int64_t earlierSends = 0; // that may have reached the provider before the takeover
        int spentKeys = 0; // see providers::Subject
        bool isOverdue = false; // likewise
        bool isHeld = false; // a late inquiry is about an Authorized payment
        std::optional<std::chrono::nanoseconds>
            deferredUntil; // the provider did not execute a request: its Retry-After
        bool lacksToken = false; // this engine cannot decrypt the card token
        IfNotFound ifNotFound = IfNotFound::StayUnknown;
        std::unique_ptr<providers::Slot> slot;
    } call;
    Attempt attempt;
    Outcome outcome;

private:
    Submission m_submission;
    std::atomic<bool> m_hasResponded;
};
using OperationPtr = std::shared_ptr<Operation>;

} // namespace tekil::operations

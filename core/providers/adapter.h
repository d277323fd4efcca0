// What differs between payment providers: pure functions that build a request and read a response or an event.
// An adapter does no I/O and keeps no state. It reports what the provider said; answer_rules.h decides what that
// proves.
#pragma once

#include "core/base/money.h"
#include "core/base/operation_kind.h"
#include "core/base/uuid.h"
#include "core/http/client.h"
#include "core/providers/checkout.h"
#include "core/providers/event_signature.h"
#include "core/providers/text_fields.h"

#include <cstdint>

namespace tekil::providers {

// A row of tekil.provider_kind.
struct Kind {
    enum class Funds : std::uint8_t { Any, Token, Account };

    std::string_view name, title;
    Funds funds = Funds::Any;
    std::string_view capability = {}; // empty: each provider states its own
    std::string_view defaultUrl = {};
    std::chrono::milliseconds timeout{5'000};
    bool needsSecret = false;
    bool cancelsPages = true; // an open payment page can be closed
    bool repeatsPages = false; // without idempotency, a page whose response was lost is simply created again
    int inquiriesPerMinute = 1'200; // at most, about open pages and holds
    bool limitsEachEndpoint = false; // a throttled call says nothing about other calls
    bool hidesCanceledHolds = false; // only a cancellation's inquiry shows that a hold was released
};

// Report::Status::Done in Tekil's provider protocol.
constexpr std::string_view successStatusOf(OperationKind kind)
{
    switch (kind) {
    case OperationKind::Charge:
    case OperationKind::Authorization:
    case OperationKind::Checkout:
    case OperationKind::Capture: return "captured";
    case OperationKind::Cancellation: return "canceled";
    case OperationKind::Refund: return "refunded";
    case OperationKind::Withdrawal: return "paid";
    }
    return "";
}

// Who asks for an operation, and what for.
struct Order {
    std::string merchant = {};
    std::optional<std::int64_t> accountId = {}, creditAccountId = {};
    std::optional<std::string> customerId = {}, description = {};
    std::optional<std::string> metadata = {}; // canonical JSON
    std::string paymentType = {};
};

// The operation that a request is about.
struct Subject {
    OperationKind kind = OperationKind::Charge;
    Uuid operationId;
    Money amount;
    std::string reference = {}; // the provider's id for it, once known
    std::string invoiceId = {}; // this and the next two are a new payment's; of a withdrawal, its reference
    TextFields method = {};
    TextFields buyer = {};
    Uuid paymentId = {}; // this and the next one name the charge, hold or page that it acts on
    std::string paymentReference = {};
    int spentKeys = 0; // idempotency keys under which the provider replays an error
    Checkout checkout = {}; // once the page exists, only isManual and offersInstalments are set
    bool isOverdue = false; // the page expired so long ago that a payment begun on it has ended too
    std::string destination = {}; // a withdrawal's token; empty for the provider account's default
    Order order = {};
};

// The reason of a Pending report while the customer has yet to pay.
inline constexpr const char* kCustomerAction = "customer_action";
// The cause of an error by which a gateway says that its bank may have executed the request.
inline constexpr std::string_view kNoBankResponse = "bank_no_response";

// What a gateway's bank calls an operation. Unlike aliases, these may recur in other operations.
struct BankReferences {
    std::string authorizationCode = {};
    std::vector<std::string> others = {};
};

// A response or event in Tekil's terms.
struct Report {
    enum class Status : std::uint8_t {
        Unrecognized, // any status or code that the adapter does not list
        Done, // captured, refunded, paid or, of a cancellation, canceled
        Authorized, // this and the next two: only of an authorization or a checkout
        AwaitingCustomer, // the page can be paid
        Lapsed, // the page can no longer be paid, or the hold was released
        Declined, // of a checkout, only if the customer cannot try again
        Returned, // a withdrawal was sent and has come back, even after it was reported as paid
        Pending,
        Prepared, // it exists and moves no money until it is confirmed
        Rejected, // this request was not executed, and would not be if it were repeated
        NotFound,
        Unauthorized, // this and the next two: the request was not executed, and may be repeated
        RateLimited,
        Deferred, // for a reason that need not concern other operations
        Unverified, // its signature is wrong or missing
        Changed // an event that only calls for a status inquiry
    };

    Status status = Status::Unrecognized;
    OperationKind kind = OperationKind::Charge;
    std::string operationId = {};
    std::string reference = {};
    std::string amount = {}; // a decimal in major units
    std::string currency = {};
    std::string code = {}; // the provider's decline or error code
    std::string providerStatus = {};
    std::string paymentReference = {}; // of a refund's charge
    std::vector<std::string> aliases = {}; // the provider's other ids for the same charge
    std::string until = {}; // RFC 3339: the end of the hold or of the page
    std::string redirectUrl = {};
    TextFields method = {}; // token and customer of the card that a checkout saved
    std::string lastDeclineCode = {}; // of the latest attempt on an unpaid page
    std::string price = {}; // the order's part of `amount`, if that may include a surcharge for instalments
    int instalments = 0;
    std::string message = {}, parameter = {}, requestId = {}; // the provider's explanation of an error
    std::string declineMessage = {}; // a gateway's explanation, for the merchant
    std::string_view cause = {}; // a literal: why a gateway has no outcome
    BankReferences bank = {};
};

// One kind of operation at one provider.
class Flow {
public:
    virtual ~Flow() = default;

    // Before the claim: whether the provider can represent the amount, and has the data that it needs. The error
    // names the request's member.
    virtual Result<void> check(const Subject& /*subject*/) const { return {}; }

    // For an operation in two steps, the first one. It must move no money, because it is repeated freely.
    virtual std::optional<http::OutRequest> prepare(const Subject& /*subject*/) const { return std::nullopt; }
    // The request that moves money. Nothing if the subject lacks a reference that the provider needs.
    virtual std::optional<http::OutRequest> request(const Subject& subject, std::string_view sendBefore) const = 0;
    virtual http::OutRequest inquiry(const Subject& subject) const = 0;
    // Ends a Prepared operation for good. A flow that reports Prepared must implement it.
    virtual std::optional<http::OutRequest> cancellation(const Subject& /*subject*/) const { return std::nullopt; }
    // Whether it may be sent under a new key once the provider replays a 5xx. Only if it cannot take effect twice.
    virtual bool takesNewKey() const { return false; }
    // A request's body as it is stored with the attempt, without tokens or personal data. A re-send builds it again.
    virtual std::string mask(const Subject& /*subject*/, std::string body) const { return body; }

    // Reads the response to prepare(), request() or cancellation(). The body is null if it was not JSON.
    virtual Report readResponse(int status, const JsonValue& body, const Subject& subject) const = 0;
    virtual Report readInquiry(int status, const JsonValue& body, const Subject& subject) const = 0;
    // The class of a new or stored error; see error_rules.h.
    virtual Report::Status classifyError(int httpStatus, const Report& error) const = 0;
    // False if the provider signs such a response, and its signature is not right.
    virtual bool isAuthentic(const JsonValue& /*body*/, bool /*isInquiry*/, std::string_view /*secret*/) const
    {
        return true;
    }
};

class Adapter {
public:
    virtual ~Adapter() = default;
    virtual const Kind& kind() const = 0;
    // The kind's name, unless the kind has several versions of its protocol. See tekil.adapter_name.
    virtual std::string_view name() const { return kind().name; }
    // The version of this adapter that built a stored request body, and must therefore build its re-sends.
    virtual const Adapter& authorOf(std::string_view /*body*/) const { return *this; }

    // Null if the provider does not support the kind. Implement it as one switch without a default.
    virtual const Flow* findFlow(OperationKind operation) const = 0;
    // For a subject that passed checkSubject().
    const Flow& flowOf(const Subject& subject) const;

    // InvalidArgument, without quoting the secret.
    virtual Result<void> checkSecret(std::string_view secret) const;
    // Adds the credentials, just before sending. `nonce` is random.
    virtual void authorize(http::OutRequest& request, std::string_view secret, std::string_view nonce) const = 0;
    // Whether responses and events are stored as they came. Otherwise only their Report is.
    virtual bool speaksTekilProtocol() const { return false; }

    // Whether events are signed with the API secret instead of a secret of their own.
    virtual bool signsEventsWithApiSecret() const { return false; }
    virtual SignatureCheck checkEvent(const http::Request& event, std::string_view secret,
                                      std::chrono::seconds now) const
        = 0;
    // Unrecognized for an event that is not about an operation.
    virtual Report readEvent(const JsonValue& event) const = 0;
    // An event about a dispute, as a dispute object of the Tekil protocol.
    virtual std::optional<std::string> readDispute(const JsonValue& /*event*/) const { return std::nullopt; }
    // For an event that only names its object, the request that retrieves it. readEvent() then reads the response.
    virtual std::optional<http::OutRequest> retrieval(const JsonValue& /*event*/) const { return std::nullopt; }
};

} // namespace tekil::providers

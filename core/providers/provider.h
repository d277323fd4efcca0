// The port to payment providers: a slot first, then one charge through it, and what its answer proves.
#pragma once

#include "core/base/money.h"
#include "core/base/result.h"
#include "core/base/uuid.h"
#include "core/providers/adapter.h"
#include "core/providers/circuit_breaker.h"
#include "core/providers/rate_limit.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::providers {

// In clear text, and only in memory. Empty if not set.
struct Credentials {
    std::string apiSecret, clientCertificate, ca, proxyLogin;

    friend bool operator==(const Credentials&, const Credentials&) = default;
};

// A row of tekil.provider.
struct ProviderRow {
    std::int64_t id = 0;
    std::string name;
    std::string baseUrl;
    bool canIdempotent = false;
    bool canInquiry = false;
    std::chrono::milliseconds timeout{5'000};
    std::size_t maxConcurrency = 64;
    // HTTP statuses that prove, unless an earlier attempt may have executed, that nothing was charged.
    std::vector<int> definiteRefusals;
    std::chrono::milliseconds sendDeadline{900'000}; // from the request on; not sent by then is Failed
    BreakerRules breaker;
    std::string kind = "generic";
    std::int32_t version = 1;
    std::string proxyUrl = {};
    Rates rates = {};
    Credentials credentials = {};
    std::string adapterName = kind; // see Adapter::name()

    friend bool operator==(const ProviderRow&, const ProviderRow&) = default;
};

// What an attempt proved (docs/providers.md).
enum class Proof : std::uint8_t {
    Captured, // the provider charged, or gave back, exactly this
    Declined, // the provider said no
    Refused,  // the provider rejected the request, and no earlier attempt may have executed
    Unknown,  // nothing: silence, or an answer that is no proof
    NotSent,  // not a byte went out, or the response says that the request was not executed
    Authorized, // this and the next two: see Report::Status
    AwaitingCustomer,
    Lapsed,
    Returned, // a withdrawal has come back, whole
};

constexpr std::string_view nameOf(Proof proof)
{
    switch (proof) {
    case Proof::Captured: return "captured";
    case Proof::Declined: return "declined";
    case Proof::Refused: return "refused";
    case Proof::Unknown: return "unknown";
    case Proof::NotSent: return "not_sent";
    case Proof::Authorized: return "authorized";
    case Proof::AwaitingCustomer: return "awaiting";
    case Proof::Lapsed: return "lapsed";
    case Proof::Returned: return "returned";
    }
    return "";
}

// What a report about a hold or a page says besides its status. See tekil.follow_provider.
struct StageDetails {
    std::string until = {}, redirectUrl = {};
    TextFields method = {};
    std::optional<std::int64_t> chargedMinor = {}; // with amount_mismatch, if the currency is right
    std::string lastDeclineCode = {}, pendingReason = {};
    int instalments = 0;
    std::int64_t surchargeMinor = 0; // captured on top of the amount
};

struct ChargeOutcome {
    Proof proof = Proof::Unknown;
    std::optional<std::string> reference = {}; // the provider's own name of the charge
    std::optional<std::string> code = {};      // a decline code, or why it is Unknown: no_answer, amount_mismatch, …
    std::optional<std::int32_t> httpStatus = {};
    std::optional<std::string> answer = {};    // the body as it came
    std::chrono::nanoseconds sentAt{};    // bootTime() when its first byte had been written; zero: none was
    bool unreached = false;               // no connection, or no answer in it
    std::optional<std::chrono::seconds> retryAfter = {}; // from the response's Retry-After header
    std::optional<BreakerCause> backoff = {}; // the response rejects the caller, not just this operation
    std::vector<std::string> aliases = {}; // the provider's ids of the charge besides `reference`
    bool isReplayedError = false; // a 5xx that the provider has stored under the idempotency key
    std::optional<StageDetails> stage = {};
    std::optional<std::string> refusal = {}; // JSON: the provider's explanation, for the merchant
    BankReferences bank = {};
    std::string transportError = {}; // why there is no response, for the log

    bool reachedProvider() const { return proof != Proof::NotSent || httpStatus.has_value(); }
    bool isForbidden() const { return proof == Proof::NotSent && httpStatus == 403; } // the key lacks a permission
};

// What asking for a charge brought. A failed inquiry is Unknown and changes nothing.
struct InquiryOutcome {
    bool notFound = false; // the provider said so in its protocol's own words
    ChargeOutcome charge;
    bool isUnconfirmed = false; // it is prepared under charge.reference, and has moved no money so far

    // It says neither that the provider has the operation nor that it does not.
    bool failed() const { return !notFound && (charge.httpStatus != 200 || charge.code == "inquiry_failed"); }
};

// One charge or refund, exactly as it was committed with its attempt.
struct Charge {
    Subject subject;
    std::string body;       // as stored; sent byte for byte unless the adapter masks it
    std::string sendBefore; // RFC 3339, told to the provider
    std::chrono::nanoseconds sendBeforeBoot{}; // the same on CLOCK_BOOTTIME: not a byte from there on
    bool firstAttempt = true; // no earlier attempt may have executed
};

using OnOutcome = std::function<void(ChargeOutcome)>;

// The right to one call, with a connection that is ready for its first byte. Dropped unused, it is given back.
class Slot {
public:
    virtual ~Slot() = default;
    // Sends once, at most. The callback runs on a thread of the provider's own.
    virtual void charge(Charge charge, OnOutcome onOutcome) && = 0;
};
using OnSlot = std::function<void(Result<std::unique_ptr<Slot>>)>;

class Provider {
public:
    virtual ~Provider() = default;
    // Errors: NotSent (it cannot be reached: nothing was sent), Overloaded (too many wait).
    virtual void acquire(OnSlot onSlot) = 0;
    // The same without any wait; null if no connection is ready.
    virtual std::unique_ptr<Slot> takeReady() = 0;
    // Sends a request that moves no money, with the credentials. The callback runs on a thread of the provider's own.
    virtual void call(http::OutRequest request, http::OnOutcome onOutcome) = 0;
};

} // namespace tekil::providers

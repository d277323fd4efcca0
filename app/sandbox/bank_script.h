// What the simulated bank is told to do: a list of rules; the first that fits a call decides
// (app/bank/README.md).
#pragma once

#include "app/sandbox/bank_operation.h"
#include "core/base/result.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::sandbox {

enum class BankAct : std::uint8_t {
    Capture,
    Decline,
    Pending,     // takes it up without an end; an inquiry shows "pending"
    LateCapture, // the same, but books it later
    Drop,        // books, then closes without an answer
    Close,       // reads, books nothing, closes without an answer
    Error,       // answers with a 5xx, after booking where `book` says so
    Malformed,   // books, then answers with a body that is cut off
};

// The step that waits for a release.
enum class BankHeldStep : std::uint8_t {
    None,
    Before,  // the booking, and so the response
    After,   // the response
    Capture, // the booking of a late capture
    Inquiry, // inquiries find nothing
};

struct BankRule {
    // Everything that is set must fit.
    std::optional<BankKind> kind;
    std::optional<std::string> amount; // decimal text, compared as minor units of the operation's currency
    std::optional<std::string> currency;
    std::optional<std::string> operationId;
    std::optional<std::string> merchantReference;
    std::optional<std::int64_t> attempt;  // the operation's nth request, from 1
    std::optional<std::int64_t> everyNth; // of what fits all the above
    std::optional<std::int64_t> sharePpm; // of the same, chosen by the seed, the operation and its attempt
    std::optional<std::int64_t> times;    // at most so often

    BankAct act = BankAct::Capture;
    bool reset = false;          // Drop, Close, LateCapture without an answer: RST instead of FIN
    bool book = false;           // Error
    int status = 503;            // Error
    std::string errorCode;       // Error, in the Stripe and iyzico dialects
    std::int64_t captureAfterMs = 0; // LateCapture
    bool unanswered = false;         // LateCapture
    std::int64_t notFoundMs = 0;     // for so long an inquiry finds nothing
    std::optional<std::string> books; // decimal text: what the books say in place of what was asked for; 0: nothing
    bool twice = false;               // they have it twice
    std::string declineCode = "do_not_honor";
    std::int64_t delayMs = 0;
    bool delayBeforeBooking = false;
    BankHeldStep hold = BankHeldStep::None;

    std::int64_t seen = 0; // what fitted before everyNth, share and times
    std::int64_t used = 0;

    bool takesUp() const { return act != BankAct::Close && (act != BankAct::Error || book); }
    std::int64_t bookedMinor(const BankOperation& operation) const;
};

// Rejected even by a script that accepts any secret.
inline constexpr std::string_view kWrongSecret = "wrong:secret";

struct BankScript {
    std::uint64_t seed = 1;
    bool idempotent = true;
    bool inquiry = true;
    bool managedPayments = false; // the Stripe account has them by default
    bool forgetKeys = false; // those that are known when the script is set
    std::optional<std::chrono::milliseconds> forgetKeysAfter;
    std::optional<std::chrono::milliseconds> pageLifetime, holdLifetime; // in place of the bank's options
    std::string secret; // that callers must authenticate with; empty: any
    std::vector<BankRule> rules;

    // RequestInvalid, naming the member, for anything that the format does not know.
    static Result<BankScript> fromJson(std::string_view json);

    // The rule for this operation, counted as used; nullptr: it simply succeeds.
    const BankRule* decide(const BankOperation& operation, std::int64_t attempt);
};

} // namespace tekil::sandbox

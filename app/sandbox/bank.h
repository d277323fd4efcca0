// The simulated provider: speaks the provider protocol (docs: app/bank/README.md) and errs exactly as it is told to.
#pragma once

#include "core/base/result.h"
#include "core/http/loop.h"

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::sandbox {

struct BankOperation;
struct BankRule;

struct BankOptions {
    std::string listen = "127.0.0.1:0";
    std::string script = "{}"; // JSON; see POST /script
    std::filesystem::path books = {}; // the file in which they are kept; none: forgotten at its end
    std::chrono::milliseconds pageLifetime = std::chrono::minutes(30); // a script may override both
    std::chrono::milliseconds holdLifetime = std::chrono::days(7);
};

enum class CustomerAction : std::uint8_t { Approve, Decline, FailChallenge };

struct BankBooking {
    std::string providerReference;
    std::string idempotencyKey;
    std::string operationId;
    std::string merchantReference;
    std::string amount;
    std::string currency;
    std::int64_t bookedAtUs = 0;
};

struct BankCounts {
    std::uint64_t requests = 0;       // POST /charges that could be read
    std::uint64_t booked = 0;         // charges, captured holds and paid pages; two for one operation count twice
    std::uint64_t operations = 0;     // distinct operations among them
    std::uint64_t duplicates = 0;     // booked - operations
    std::uint64_t refundRequests = 0; // POST /refunds that could be read
    std::uint64_t refunds = 0;        // booked
    std::uint64_t stepRequests = 0; // POSTs of authorizations, checkouts, captures, cancellations and withdrawals
    // Those that took effect, duplicates included:
    std::uint64_t authorizations = 0;
    std::uint64_t checkouts = 0;
    std::uint64_t captures = 0;
    std::uint64_t cancellations = 0;
    std::uint64_t withdrawals = 0;
    // Of every kind:
    std::uint64_t inquiries = 0; // in the generic protocol
    std::uint64_t declined = 0;
    std::uint64_t pending = 0;    // taken up without an end, or with a late one
    std::uint64_t replayed = 0;   // answered from the idempotency key
    std::uint64_t late = 0;       // refused: Send-Before had passed
    std::uint64_t unanswered = 0; // connections cut
    std::uint64_t held = 0;       // waiting for a release now
};

class Bank {
public:
    // InvalidArgument or IoFailed as Server::start; IoFailed: the books; RequestInvalid: the script, or what the books
    // say.
    static Result<std::unique_ptr<Bank>> start(http::Loop& loop, BankOptions options);
    ~Bank();

    std::string url() const;
    Result<void> setScript(std::string_view json); // replaces the rules and their counters; the ledger stays
    std::size_t release(); // as POST /release; the number of holds that ended
    std::vector<BankBooking> ledger() const; // every capture, duplicates included
    BankCounts counts() const;
    // `payment` is a payment's operation id or its page's URL in these three.
    std::string statusOf(const std::string& payment) const; // as an inquiry names it; empty if there is none
    bool actAsCustomer(const std::string& payment, CustomerAction action); // false: it has no open page
    bool expire(const std::string& payment); // ends its page or hold now; false: neither is open
    // As POST /withdrawals/ID/return, now or at a past time. False: it is not paid, or was returned before.
    bool returnWithdrawal(const std::string& operationId, std::optional<std::int64_t> atUs = {});
    // From now on, signed events go to `url`: an engine's /providers/NAME/events. InvalidArgument: the URL.
    Result<void> sendEventsTo(const std::string& url, std::string secret);
    // Takes an operation as if it had arrived at `atUs`, and returns the response's body.
    std::string takePast(const BankOperation& operation, const BankRule& rule, std::int64_t atUs);
    Result<std::string> settlementFile(std::int64_t fromUs, std::int64_t untilUs) const; // for a past period
    bool drain(std::chrono::milliseconds within);

private:
    struct Impl;
    explicit Bank(std::shared_ptr<Impl> impl);
    std::shared_ptr<Impl> m_impl;
};

} // namespace tekil::sandbox

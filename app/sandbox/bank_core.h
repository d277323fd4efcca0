// The simulated bank's state, and the scripted faults that every dialect's money-moving calls go through.
#pragma once

#include "app/sandbox/bank_books.h"
#include "app/sandbox/bank_events.h"
#include "app/sandbox/bank_journal.h"
#include "core/http/server.h"

#include <functional>
#include <mutex>
#include <vector>

namespace tekil::sandbox {

// An operation, with its dialect's responses. The functions run under the bank's lock.
struct BankCall {
    BankOperation operation;
    // A response in place of a booking, such as a replay. Called at the instant of booking.
    std::function<std::optional<http::Response>()> intercept;
    std::function<http::Response(const BankEntry&)> respond;
    std::function<http::Response(int status, const std::string& code)> fail; // a scripted error
};

class BankCore : public std::enable_shared_from_this<BankCore> {
public:
    explicit BankCore(http::Loop& loop) : m_loop(loop) {}

    void operate(BankCall call, const http::Responder& responder); // takes the lock itself
    // Continues the held steps on the calling thread, in order, and returns their number. Requests that have arrived
    // but not yet reached their hold will pass it. Takes the lock itself.
    std::size_t release();
    void discardHolds(); // they keep the bank alive; takes the lock itself
    // Under the lock. See the same functions of Bank.
    bool actAsCustomer(BankEntry& checkout, CustomerAction action, std::int64_t instalments = 1);
    bool expire(BankEntry& payment);
    bool returnWithdrawal(const std::string& operationId, std::int64_t atUs);
    // Under the lock. False if the payment's state does not allow it.
    bool startDebit(BankEntry& checkout);
    bool endDebit(BankEntry& checkout, bool isPaid);
    bool cancelInPanel(const BankEntry& payment);
    http::Loop& loop() { return m_loop; }

    std::mutex mutex; // of all that follows, and of the dialects' own state
    BankScript rules;
    BankBooks books;
    std::optional<BankJournal> journal;
    std::shared_ptr<BankEvents> events;

private:
    using Step = std::function<void()>;

    // `epoch` is m_holdEpoch at the request's arrival.
    void proceed(const BankCall& call, const BankRule& rule, std::uint64_t epoch, const http::Responder& responder);
    http::Response book(const BankCall& call, const BankRule& rule, std::uint64_t epoch);
    void scheduleEffects(BankEntry& entry, const BankRule& rule, std::uint64_t epoch); // under the lock
    // These five run under the lock.
    bool publishIf(bool hasChanged, const BankEntry& entry);
    void record(const BankEntry& entry);
    void announce(const BankEntry& entry);
    void announceExpiry(const BankEntry& payment);
    void announceDispute(const BankEntry& payment);
    void hold(std::uint64_t epoch, Step step);
    void addHold(Step step); // under the lock
    std::vector<Step> takeHolds();
    void conclude(const BankRule& rule, const http::Response& response, const http::Responder& responder);
    void later(std::int64_t ms, std::function<void()> work);

    http::Loop& m_loop;
    std::array<std::unordered_map<std::string, std::int64_t>, kBankKinds> m_attempts; // by kind and operation
    std::vector<Step> m_held;
    std::uint64_t m_holdEpoch = 0; // counts releases
};

} // namespace tekil::sandbox

// Sends refunds: takes those that are due by their lease, and brings each to its end by the protocol of a charge. Few
// at a time, on one thread with one connection: refunds are rare, and what counts is that each is given back once.
#pragma once

#include "core/http/loop.h"
#include "core/jobs/chore_task.h"
#include "core/payments/pipeline.h"
#include "core/refunds/refund_journal.h"

#include <memory>
#include <mutex>
#include <set>

namespace tekil::refunds {

struct RefundWorkerOptions {
    std::string dsn;
    Uuid instance;
    int niceness = 0;
    std::chrono::milliseconds lease{30'000};
};

class RefundWorker {
public:
    // Sends nothing while the pipeline stands still for lost commits.
    RefundWorker(http::Loop& loop, payments::Pipeline& pipeline, providers::ProviderRegistry& providers,
                 RefundJournal& journal, RefundWorkerOptions options);

    // Polls for due refunds. Unless it is started, this engine sends none.
    jobs::PeriodicTask& task() { return m_task; }
    // Takes nothing more and waits for what is on its way. False: the time was over; the leases end by themselves.
    bool drain(std::chrono::milliseconds within);
    void stop(); // the loop has ended before

private:
    // A refund in hand, as its rows told it.
    struct Held {
        Uuid id;
        std::int64_t epoch = 0;
        providers::Subject subject;
        providers::Sender sender;
        std::string body;        // of its first attempt; empty where there was none
        std::int64_t sent = 0;   // attempts that may have reached the provider
        bool sendIfNotFound = false;
        bool asksFirst = false; // no attempt is recorded, but an undetected restore may have lost one
        bool graceOver = false;  // what is asked for from now on and not found was never given back
    };
    using HeldPtr = std::shared_ptr<Held>;
    struct Ending {
        std::string proof;
        providers::ChargeOutcome outcome = {};
        int attempt = 0; // 0: none
        bool asked = false;
        std::optional<std::int64_t> sentAfterUs = {}; // from the attempt's start to its first byte
        bool sentLate = false;
    };

    Result<jobs::NextRun> take(db::Connection& connection);
    void goOn(db::Connection& connection, const db::Rows& rows, int row);
    void send(const HeldPtr& held);
    Result<void> openAttempt(db::Connection& connection, const HeldPtr& held, std::unique_ptr<providers::Slot>& slot);
    void ask(const HeldPtr& held);
    void answered(const HeldPtr& held, providers::InquiryOutcome outcome);
    void toFinish(const HeldPtr& held, Ending ending);
    Result<void> finish(db::Connection& connection, const HeldPtr& held, const Ending& ending);
    void push(const HeldPtr& held, std::function<Result<void>(db::Connection&)> run,
              std::function<void(const Error&)> failed);
    void leave(const HeldPtr& held);
    std::vector<Uuid> inHand() const;

    http::Loop& m_loop;
    payments::Pipeline& m_pipeline;
    providers::ProviderRegistry& m_providers;
    RefundJournal& m_journal;
    const RefundWorkerOptions m_options;
    std::atomic<bool> m_stopped = false;
    mutable std::mutex m_mutex;
    std::set<Uuid> m_held;
    jobs::ChoreLane m_lane; // it uses all of the above
    jobs::ChoreTask m_task;
};

} // namespace tekil::refunds

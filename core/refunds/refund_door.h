// A merchant's refunds at the door: a key is claimed and its refund started in one transaction, and who waits for the
// end is told it, whichever engine brings it about.
#pragma once

#include "core/http/loop.h"
#include "core/payments/operation.h"
#include "core/payments/pipeline.h"
#include "core/refunds/refund_journal.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace tekil::refunds {

struct RefundSubmission {
    std::int64_t merchantId = 0;
    std::string key;
    Uuid paymentId;
    payments::RefundRequest request;
    std::chrono::milliseconds wait{10'000}; // for the end, before 202
    payments::OnAnswer onAnswer;
};

class RefundDoor {
public:
    RefundDoor(http::Loop& loop, payments::Pipeline& pipeline, RefundJournal& journal, std::string dsn, Uuid instance,
               int niceness);

    // From any thread. The answer comes once, from any thread.
    void submit(RefundSubmission submission);
    // Called whenever a refund was started here. Set before anything is submitted.
    void onStarted(std::function<void()> started) { m_started = std::move(started); }
    void drain() { m_draining = true; } // whoever waits is told how far its refund is
    void stop(); // the loop has ended before

private:
    struct Asked {
        explicit Asked(RefundSubmission given) : submission(std::move(given)) {}

        RefundSubmission submission;
        const Uuid id = Uuid::next();
        std::chrono::nanoseconds until{}; // bootTime() from which on it is told 202
        std::int64_t amountMinor = 0;
        Sha256 hash{};
    };
    using AskedPtr = std::shared_ptr<Asked>;

    Result<void> begin(db::Connection& connection, const AskedPtr& asked);
    Result<void> start(db::Connection& connection, const AskedPtr& asked);
    Result<void> answerKnown(db::Connection& connection, const AskedPtr& asked);
    void awaitEnd(const AskedPtr& asked);
    void poll();
    Result<void> tellEnded(db::Connection& connection);
    void finish(const AskedPtr& asked, payments::Answer answer) const;
    void refuse(const AskedPtr& asked, const Error& error) const;

    http::Loop& m_loop;
    payments::Pipeline& m_pipeline;
    RefundJournal& m_journal;
    const Uuid m_instance;
    std::function<void()> m_started = [] {};
    std::atomic<bool> m_draining = false;
    std::atomic<bool> m_stopped = false;
    std::mutex m_mutex;
    std::map<Uuid, AskedPtr> m_waiting; // for their end, by refund
    bool m_polls = false;
    jobs::ChoreLane m_lane; // last: it uses all of the above
};

} // namespace tekil::refunds

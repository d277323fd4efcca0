// Sends test operations through a provider's adapter and the answer rules, one at a time and without the pipeline.
#pragma once

#include "core/admin/certification/certification.h"

#include <array>
#include <deque>
#include <future>

namespace tekil::certify {

using providers::Proof;
using providers::Subject;

struct Reply : providers::ChargeOutcome {
    std::string message = {}; // the provider's own, or why there was no response
    bool notFound = false;

    bool isRefusal() const { return proof == Proof::Declined || proof == Proof::Refused; }
    bool isPending() const { return code == "pending"; }
    std::string text() const;
};

// "Expected `wanted`, but got …"
Finding unexpected(const std::string& wanted, const Reply& reply);
// The protocol lets an operation stay pending, such as a refund until the bank's end of day.
Finding stillPending(const std::string& what);
// The status and the message of an error. Empty for a success.
std::string errorTextOf(const providers::Adapter& adapter, const http::Outcome& outcome);

// A payment as the provider's responses have left it.
struct TestPayment {
    Subject subject;
    Proof state = Proof::Unknown;
    std::int64_t capturedMinor = 0, refundedMinor = 0;
    std::int64_t pendingMinor = 0; // of refunds that had not ended when the wait did
};

class Probe {
public:
    Probe(db::Connection& owner, const providers::Sender& sender, const Options& options)
        : m_owner(owner), m_sender(sender), m_options(options)
    {
    }

    const providers::Sender& sender() const { return m_sender; }
    const providers::ProviderRow& row() const { return m_sender.row(); }
    const std::deque<TestPayment>& payments() const { return m_payments; }
    const std::vector<Subject>& operations() const { return m_operations; }

    // These two only build a subject with a new id.
    Subject newPayment(OperationKind kind, providers::TextFields method) const;
    static Subject followUp(OperationKind kind, const Subject& payment, Money amount);

    // These two note the provider's reference in the subject. send() first prepares a subject that needs it, and waits
    // for a pending result.
    Reply prepare(Subject& subject);
    Reply send(Subject& subject, std::chrono::seconds deadline = std::chrono::minutes(5));
    // For an operation in one step.
    std::array<Reply, 2> sendTwiceAtOnce(const Subject& subject);
    Reply inquire(const Subject& subject);
    Reply abandon(const Subject& prepared);
    // Inquires as if the response had been lost, until the provider finds the operation.
    Reply recover(Subject subject);
    // Holds if the response, and recover() if the provider has inquiries, are both `wanted`.
    Finding sendAndRecover(Subject& subject, Proof wanted, const std::string& what);

    http::Outcome call(const http::OutRequest& request) const;
    // Repeats with growing pauses. False once the time is up or the run is interrupted.
    bool waitUntil(const std::function<bool()>& isDone, std::optional<std::chrono::milliseconds> limit = {}) const;

private:
    using Classify = std::function<Reply(const http::Outcome&)>;

    Result<void> begin(const Subject& subject);
    Result<void> remember(const std::string& reference);
    std::future<http::Outcome> start(const http::OutRequest& request) const;
    Reply replyOf(const http::Outcome& outcome, const Classify& classify);
    Reply exchange(const http::OutRequest& request, const Classify& classify);
    Classify classifierOf(const Subject& subject) const;
    Reply followToEnd(Subject& subject, Reply reply);
    Reply read(const http::OutRequest& request, const Subject& subject);
    void trackPayment(const Subject& subject, const Reply& reply);
    void trackFollowUp(const Subject& subject, const Reply& reply);

    db::Connection& m_owner;
    const providers::Sender& m_sender;
    const Options& m_options;
    std::deque<TestPayment> m_payments;
    std::vector<Subject> m_operations;
    std::vector<std::pair<Uuid, std::string>> m_refunds; // paid or pending ones, with their references
    bool m_waitsForRefunds = true; // until one has outlasted the wait
};

} // namespace tekil::certify

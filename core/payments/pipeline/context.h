// What the steps share: the engine's state, and the interface through which a step hands an operation on.
#pragma once

#include "core/http/loop.h"
#include "core/jobs/chore_lane.h"
#include "core/payments/pipeline/admission.h"
#include "core/payments/pipeline/commit_watch.h"
#include "core/payments/pipeline/in_flight.h"
#include "core/payments/pipeline/key_events.h"
#include "core/payments/pipeline/operation_log.h"
#include "core/payments/pipeline/traffic.h"
#include "core/providers/provider_registry.h"

namespace tekil::operations {

struct Options {
    std::string dsn;
    Uuid instance;
    int niceness = 0;
    std::chrono::milliseconds lease{30'000};
    AdmissionLimits admission = {};
    std::size_t maxOfOneProvider = 10'000; // in flight; the rest stays free for the other providers
    bool queuesPayments = false; // other engines send what this one accepts
    // Whether messages may have readers besides webhooks. Not if its own relay would only discard them.
    std::function<bool()> hasSubscribers = [] { return true; };
    std::function<void()> wakeRecovery = [] {}; // it sends a queued operation that has no request message
    std::size_t stepWorkers = 1; // for each of the four steps
    // Runs on every new connection before any work, and with every heartbeat: the server may have been restored or
    // reconfigured.
    std::function<Result<void>(db::Connection&)> checkServer = {};
    std::chrono::milliseconds lockWait = jobs::LaneOptions().lockWait;
    std::optional<SecretsKey> secretsKey = {}; // without it, card tokens are stored in clear text
};

// Where an operation goes next.
enum class Stage : std::uint8_t {
    Claim,
    Accept,
    Send, // prepare the request and get a connection
    OpenAttempt,
    Call, // the attempt is committed
    Retry, // Send again after a pause; no attempt is open
    Inquire,
    Finish, // record operation.outcome
    Queued, // another engine sends it, and its client waits here
    Pending, // respond with the stored state, then Done
    Unsent, // Done, and its lease is released when the engine has drained
    Done, // this engine lets go of it; recovery continues an open one when it is due
};

class Flow {
public:
    virtual ~Flow() = default;
    // All from any thread.
    virtual void advance(const OperationPtr& operation, Stage stage) = 0;
    // Responds with the stored state while the operation continues. A checkout whose page is overdue fails first.
    virtual void respondWithStatus(const OperationPtr& operation) = 0;
    // Runs database work in the background. A full queue fails it at once.
    virtual void defer(jobs::Chore chore) = 0;
};

struct Context {
    Context(http::Loop& eventLoop, providers::ProviderRegistry& registry, Options given)
        : loop(eventLoop), providers(registry), options(std::move(given)), watch(options.instance), log(registry)
    {
    }

    // Commits were lost: nothing is claimed or sent until they are written again.
    bool halted() const { return watch.lost(); }
    void note(const Operation& operation, Uuid about, std::string_view event)
    {
        events.note(operation.submission().merchantId, operation.submission().key, about, event);
    }

    http::Loop& loop;
    providers::ProviderRegistry& providers;
    const Options options;
    InFlight inFlight;
    Traffic traffic;
    CommitWatch watch;
    KeyEvents events;
    OperationLog log;
    std::atomic<bool> isDraining = false;
};

// A step that works on batches in the database. Each statement is fenced, so a repeat after a lost response is safe.
class Step {
public:
    Step(Context& context, Flow& flow) : m_context(context), m_flow(flow) {}
    virtual ~Step() = default;

    // Advances every operation, or returns an error and leaves the unfinished ones in the batch for a retry.
    virtual Result<void> run(db::Connection& connection, Batch& batch) = 0;
    // Advances operations for which run() has failed for good.
    virtual void fail(const Batch& batch, const Error& error) = 0;

protected:
    void respond(const OperationPtr& operation, Response response)
    {
        operation->respond(std::move(response));
        m_flow.advance(operation, Stage::Done);
    }

    Context& m_context;
    Flow& m_flow;
};

} // namespace tekil::operations

#include "core/payments/pipeline/pipeline.h"

#include "core/db/connect_failures.h"
#include "core/payments/pipeline/leases.h"
#include "core/payments/pipeline/pace.h"

#include <thread>

namespace tekil::operations {

namespace {

using namespace std::chrono_literals;

constexpr auto kClaimPatience = 2s; // before the claim nothing has happened, so the client may retry
constexpr auto kUntilStopped = 0ms;
constexpr auto kMaintenanceTick = 1s;
constexpr auto kWaitTick = 20ms; // one sweep for all waits: a timer each would outlive its request
constexpr auto kHandOver = 300us; // for the rest of a batch that the step before is passing on
constexpr std::size_t kReplays = 128; // what cannot be looked up at once is refused at once
constexpr std::size_t kWaitingLists = 512; // pages; a few seconds of work
constexpr std::size_t kListsAtOnce = 4; // pages, shared fairly among merchants
constexpr std::size_t kMostFollowUps = 2'000; // in flight; the rest of the room is for new payments
constexpr std::size_t kMostTransfers = 256; // in a batch; each takes a slot in the server's lock table
constexpr int kProviderTicks = 5; // between reloads of the providers' settings

jobs::LaneOptions with(jobs::LaneOptions options, std::size_t capacity)
{
    options.capacity = capacity;
    return options;
}

// Once they are claimed, a batch takes one operation of each payment, and one withdrawal of each reference.
jobs::Placement placementOf(bool isClaimed, const OperationPtr& operation)
{
    const Request& request = operation->request();
    const std::size_t subject = request.destination ? std::hash<std::string>()(request.invoiceId)
                                                    : std::hash<Uuid>()(request.paymentId.value_or(operation->id));
    return {operation->submission().merchantId, static_cast<int>(request.kind), isClaimed ? subject : 0,
            !operation->isNewPayment()};
}

} // namespace

Pipeline::Pipeline(http::Loop& loop, providers::ProviderRegistry& providers, Options options)
    : m_context(loop, providers, std::move(options)), m_admission(m_context.options.admission),
      m_chores(lane("chores", kClaimPatience)), m_lookUps(lane("lookups", kClaimPatience)),
      m_lists(with(lane("lists", kClaimPatience, kListsAtOnce), kWaitingLists), &jobs::Chore::placement),
      m_transfers(lane("transfers", kClaimPatience, kMostTransfers), &jobs::Chore::placement,
                  [this] { return checkIntact(); }),
      m_statuses(lane("statuses", kClaimPatience), std::bind_front(readStatuses, std::cref(m_context)),
                 [](const std::vector<StatusQuery>& queries, const Error& error) {
                     for (const StatusQuery& query : queries)
                         query.onStatus(error);
                 }),
      m_replays(
          with(lane("replays", kClaimPatience, kReplays), kReplays),
          [this](db::Connection& connection, Batch& batch) {
              return m_claim.replayOnly(connection, batch, overloadRefusal());
          },
          std::bind_front(&ClaimStep::fail, &m_claim)),
      m_finishes(workersFor(m_finish, "finish", kUntilStopped)),
      m_attempts(workersFor(m_attempt, "attempt", kUntilStopped)),
      m_accepts(workersFor(m_accept, "accept", kUntilStopped)), m_claims(workersFor(m_claim, "claim", kClaimPatience)),
      m_withdrawalAttempts(withdrawalWorker(m_attempt, "attempt out")),
      m_withdrawalAccepts(withdrawalWorker(m_accept, "accept out"))
{
    endWaits();
    maintain(1);
}

jobs::LaneOptions Pipeline::lane(std::string name, std::chrono::milliseconds patience, std::size_t maxBatch)
{
    return {.name = std::move(name),
            .dsn = m_context.options.dsn,
            .niceness = m_context.options.niceness,
            .maxBatch = maxBatch,
            .patience = patience,
            .settle = std::bind_front(&Pipeline::settle, this),
            .lockWait = m_context.options.lockWait};
}

Pipeline::Workers Pipeline::workersFor(Step& step, std::string name, std::chrono::milliseconds patience)
{
    jobs::LaneOptions options = lane(std::move(name), patience);
    const bool followsBatch = &step == &m_accept || &step == &m_attempt;
    options.gathering = [this, followsBatch, pace = Pace()](std::uint64_t taken, bool limitsBulk) mutable {
        const std::size_t all = m_context.inFlight.size(), bulk = limitsBulk ? m_context.inFlight.followUps() : 0;
        jobs::Gathering wanted = pace.next(all - std::min(all, bulk), taken, bootTime());
        if (followsBatch)
            wanted.longest = kHandOver;
        return wanted;
    };
    options.runsRestOnStop = &step == &m_finish; // a provider's response is not thrown away
    return {options, m_context.options.stepWorkers, std::bind_front(&Step::run, &step),
            std::bind_front(&Step::fail, &step), std::bind_front(placementOf, &step != &m_claim)};
}

Pipeline::Workers Pipeline::withdrawalWorker(Step& step, std::string name)
{
    return {lane(std::move(name), kUntilStopped), 1, std::bind_front(&Step::run, &step),
            std::bind_front(&Step::fail, &step), std::bind_front(placementOf, true)};
}

void Pipeline::submit(Submission submission)
{
    const auto operation = std::make_shared<Operation>(Uuid::next(), std::move(submission), Origin::Request);
    if (const auto intact = checkIntact(); !intact) {
        operation->respond({.error = intact.error()});
    } else if (m_isServerUnfit) {
        operation->respond(refused(ErrorCode::DatabaseUnavailable, "the database failed the last check"));
    } else if ((operation->isNewPayment() || m_context.inFlight.followUps() < kMostFollowUps)
               && !m_admission.refuses(m_context.inFlight.size(), delay(), operation->started)) {
        m_context.inFlight.add(operation);
        advance(operation, Stage::Claim);
    } else if (!m_replays.push(operation)) {
        operation->respond(overloadRefusal());
    }
}

void Pipeline::advance(const OperationPtr& operation, Stage stage)
{
    const bool isWithdrawal = operation->request().kind == OperationKind::Withdrawal;
    switch (stage) {
    case Stage::Claim:
        if (m_claims.at(operation->route()).push(operation))
            return;
        operation->respond(overloadRefusal());
        break;
    case Stage::Accept:
        if ((isWithdrawal ? m_withdrawalAccepts : m_accepts).at(operation->route()).push(operation))
            return;
        operation->respond(refused(ErrorCode::Draining, "this engine is shutting down; retry"));
        break;
    case Stage::Send:
        if (operation->isNewPayment() || m_turns.take(operation, m_context.providers.find(operation->call.providerId)))
            m_send.send(operation);
        return;
    case Stage::OpenAttempt:
        if (!(isWithdrawal ? m_withdrawalAttempts : m_attempts).at(operation->route()).push(operation))
            advance(operation, Stage::Pending);
        return;
    case Stage::Call: return m_send.call(operation);
    case Stage::Retry: return m_send.retry(operation);
    case Stage::Inquire: return m_send.inquire(operation);
    case Stage::Finish:
        if (operation->outcome.isFinal())
            passTurn(*operation);
        if (!m_finishes.at(operation->route()).push(operation))
            advance(operation, Stage::Pending);
        return;
    case Stage::Queued: m_context.inFlight.remove(*operation); return m_queued.follow(operation);
    case Stage::Pending:
        operation->pageDueAt = 0ns;
        if (operation->isRequestedCheckout() && !operation->isWaitOver && !m_context.isDraining) {
            operation->call.slot.reset();
            return advance(operation, Stage::Queued); // recovery may still get its page in time
        }
        respondWithStatus(operation);
        break;
    case Stage::Unsent: {
        const std::lock_guard lock(m_unsentMutex);
        m_unsent.push_back(operation);
        break;
    }
    case Stage::Done: break;
    }
    operation->call.slot.reset();
    passTurn(*operation);
    m_context.inFlight.remove(*operation);
}

void Pipeline::passTurn(const Operation& operation)
{
    if (const OperationPtr next = operation.isNewPayment() ? nullptr : m_turns.release(operation))
        m_context.loop.post([this, next] { m_send.send(next); });
}

Result<void> Pipeline::checkIntact() const
{
    return halted() ? Error{ErrorCode::DatabaseUnavailable, "the database has lost committed data"} : Result<void>();
}

// Their queue delays no payment, so it counts only for transfers.
bool Pipeline::pushTransfer(jobs::Chore chore)
{
    return m_transfers.delay(bootTime()) <= m_context.options.admission.longest && m_transfers.push(std::move(chore));
}

void Pipeline::respondWithStatus(const OperationPtr& operation)
{
    const auto respond = [this, operation] {
        if (!operation->hasResponded())
            lookUp(statusQueryFor(operation));
    };
    if (!operation->isPageOverdue() || m_context.isDraining)
        return respond();
    const auto fail = [this, operation, respond](db::Connection& connection) {
        auto failed = m_finish.failWithoutPage(connection, operation->id);
        if (failed)
            respond();
        return failed;
    };
    defer({fail, [respond](const Error&) { respond(); }}); // tekil.end_overdue_stages then fails it
}

void Pipeline::lookUp(StatusQuery query)
{
    const auto onStatus = query.onStatus;
    if (!m_statuses.push(std::move(query)))
        onStatus(Error{ErrorCode::Overloaded, "too many requests are queued; retry later"});
}

void Pipeline::defer(jobs::Chore chore)
{
    const auto failed = chore.failed;
    if (!m_chores.push(std::move(chore)))
        failed({ErrorCode::Overloaded, "the task queue is full"});
}

// Before the claim, so no key is used.
Response Pipeline::overloadRefusal() const
{
    Response response = m_chores.connected()
                            ? refused(ErrorCode::Overloaded, "this engine is overloaded; retry after Retry-After")
                            : refused(ErrorCode::DatabaseUnavailable, "the database is not responding");
    response.retryAfterSeconds = Admission::retryAfterSeconds(delay());
    return response;
}

void Pipeline::endWaits()
{
    for (const OperationPtr& operation : m_context.inFlight.endWaits(bootTime())) {
        if (operation->isAccepted())
            respondWithStatus(operation);
        else // the database is away or far behind
            operation->respond(refused(m_chores.connected() && !connectionProblem() ? ErrorCode::Overloaded
                                                                                    : ErrorCode::DatabaseUnavailable,
                                       "the request is not accepted yet; retry"));
    }
    if (const auto poll = m_queued.tick(); poll && !m_lookUps.push(*poll))
        poll->failed({ErrorCode::Overloaded, "the task queue is full"});
    m_context.loop.after(kWaitTick, [this] { endWaits(); });
}

void Pipeline::maintain(int tick)
{
    renewLeases(m_context, *this);
    const auto failed = [](const Error& error) { db::logFailure("maintenance failed", error); };
    defer(
        {[this](db::Connection& connection) { return m_context.events.flush(connection, m_context.options.instance); },
         failed});
    if (tick == kProviderTicks)
        defer({[this](db::Connection& connection) { return m_context.providers.refresh(connection); }, failed});
    m_context.loop.after(kMaintenanceTick, [this, tick] { maintain(tick % kProviderTicks + 1); });
}

Result<void> Pipeline::settle(db::Connection& connection)
{
    if (auto settled = m_context.watch.settle(connection); !settled)
        return settled;
    auto checked = m_context.options.checkServer ? m_context.options.checkServer(connection) : Result<void>();
    m_isServerUnfit = !checked && checked.error().code == ErrorCode::DatabaseUnavailable;
    return checked;
}

std::vector<jobs::Lane<OperationPtr>*> Pipeline::stepLanes() const
{
    std::vector<jobs::Lane<OperationPtr>*> lanes;
    for (const Workers* step : {&m_claims, &m_accepts, &m_attempts, &m_finishes})
        for (const auto& lane : step->lanes())
            lanes.push_back(lane.get());
    return lanes;
}

std::chrono::nanoseconds Pipeline::delay() const
{
    const auto now = bootTime();
    return m_claims.delay(now) + m_accepts.delay(now) + m_attempts.delay(now) + m_finishes.delay(now)
           + m_lookUps.delay(now);
}

std::uint64_t Pipeline::conflicts() const
{
    std::uint64_t sum = m_statuses.conflicts() + m_lookUps.conflicts() + m_chores.conflicts() + m_transfers.conflicts();
    sum += m_withdrawalAccepts.at(0).conflicts() + m_withdrawalAttempts.at(0).conflicts();
    for (const auto* lane : stepLanes())
        sum += lane->conflicts();
    return sum;
}

void Pipeline::checkConnections()
{
    m_lookUps.checkConnection();
    for (auto* lane : stepLanes())
        lane->checkConnection();
}

std::optional<std::string> Pipeline::connectionProblem() const
{
    auto problem = m_lookUps.connectionProblem();
    for (const auto* lane : stepLanes())
        if (!problem)
            problem = lane->connectionProblem();
    return problem;
}

bool Pipeline::drain(std::chrono::milliseconds within)
{
    const auto end = std::chrono::steady_clock::now() + within;
    m_context.isDraining = true;
    while (m_context.inFlight.size() > 0 && std::chrono::steady_clock::now() < end)
        std::this_thread::sleep_for(10ms);
    Batch left = m_context.inFlight.all();
    {
        const std::lock_guard lock(m_unsentMutex);
        left.insert(left.end(), m_unsent.begin(), m_unsent.end());
    }
    if (!left.empty()) {
        // These open attempts, so what has none after this gets none.
        for (Workers* step : {&m_accepts, &m_withdrawalAccepts, &m_attempts, &m_withdrawalAttempts})
            step->stop();
        releaseLeases(m_context, *this, left);
    }
    return m_context.inFlight.size() == 0;
}

void Pipeline::stop()
{
    for (Workers* step : {&m_claims, &m_accepts, &m_withdrawalAccepts, &m_attempts, &m_withdrawalAttempts, &m_finishes})
        step->stop();
    m_transfers.stop();
    m_replays.stop();
    m_statuses.stop();
    m_lists.stop();
    m_lookUps.stop();
    m_chores.stop();
}

} // namespace tekil::operations

#include "core/payments/pipeline/send_step.h"

#include "core/base/clock.h"
#include "core/payments/pipeline/provider_load.h"
#include "core/providers/adapters.h"
#include "core/providers/id_time.h"

#include <algorithm>

namespace tekil::operations {

namespace {

using namespace std::chrono_literals;
using providers::Proof;
using providers::Sender;

// A provider may replay its error under the same key, so an unconfirmed charge is cancelled after one re-send.
constexpr std::int64_t kMostConfirmations = 2;
// A preparation that fails under so many keys in a row fails the operation.
constexpr int kMostPreparationKeys = 6;

// Stripe, whose lists may be incomplete, keeps a key for at least a day. So a younger operation that a restore has
// forgotten sending is replayed, not executed again.
constexpr auto kSureKeyLifetime = 20h;

// An operation on an existing payment may have been started in the console, where no adapter has checked it.
std::optional<Outcome> refusalBeforeSending(const Operation& operation, const Sender& sender)
{
    if (!operation.request().paymentId || operation.call.earlierSends > 0)
        return std::nullopt;
    const providers::Subject subject = operation.subject();
    if (providers::checkSubject(sender.row().kind, subject) && sender.bodyOf(subject))
        return std::nullopt;
    return Outcome::of({.proof = Proof::Refused,
                        .code = subject.paymentReference.empty() ? "no_provider_reference" : "amount_not_supported"});
}

// Whether an inquiry about a page or a hold has anything to record.
bool isNews(const providers::ChargeOutcome& outcome)
{
    if (outcome.proof == Proof::AwaitingCustomer)
        return outcome.stage && !outcome.stage->lastDeclineCode.empty();
    return outcome.proof != Proof::Unknown || outcome.code == "amount_mismatch"
           || (outcome.stage && !outcome.stage->pendingReason.empty());
}

} // namespace

void SendStep::send(const OperationPtr& operation)
{
    if (operation->isLeaseLost)
        m_flow.advance(operation, Stage::Pending);
    else
        withProvider(operation, [this, operation](const Sender& sender) { sendWith(operation, sender); });
}

void SendStep::withProvider(const OperationPtr& operation, const std::function<void(const Sender&)>& use)
{
    if (const Sender sender = m_context.providers.find(operation->call.providerId);
        sender && sender.row().version >= operation->call.leastVersion) {
        use(sender);
        return;
    }
    const auto load = [this, operation, use](db::Connection& connection) -> Result<void> {
        const auto sender = m_context.providers.load(connection, operation->call.providerId);
        if (!sender)
            return sender.error();
        operation->call.leastVersion = 0;
        use(*sender);
        return {};
    };
    m_flow.defer({load, [this, operation](const Error& error) { notReached(operation, error.detail); }});
}

void SendStep::sendWith(const OperationPtr& operation, const Sender& sender)
{
    Operation::Call& call = operation->call;
    if (m_context.halted())
        return retry(operation);
    if (sender.isInternal()) // its reservation is all that it needs
        return finish(operation, Outcome::of({.proof = startsStages(operation->request().kind) ? Proof::Authorized
                                                                                               : Proof::Captured}));
    if (auto refusal = refusalBeforeSending(*operation, sender))
        return finish(operation, *std::move(refusal));
    if (call.ifNotFound == IfNotFound::Send && sender.row().canInquiry)
        return inquire(operation);
    if (sender.isPaused(operation->request().kind))
        return retry(operation);
    if (call.lacksToken)
        return notReached(operation, "this engine's secrets key cannot decrypt its card token");
    const bool isNewVersion = std::exchange(call.version, sender.row().version) != sender.row().version;
    if (isNewVersion && call.earlierSends == 0) // perhaps another provider account, which lacks the prepared charge
        call.reference.clear();
    const providers::Subject subject = operation->subject();
    if (subject.reference.empty() && sender.needsPreparation(subject))
        return prepare(operation, sender);
    auto body = sender.bodyOf(subject);
    if (!body)
        return notReached(operation, "the provider's adapter cannot build its request");
    if (call.body.empty())
        call.body = *std::move(body);
    sender.acquire(operation->id, [this, operation](Result<std::unique_ptr<providers::Slot>> slot) {
        if (slot) {
            operation->call.slot = *std::move(slot);
            m_flow.advance(operation, Stage::OpenAttempt);
        } else if (slot.error().code == ErrorCode::ProviderUnavailable) {
            retry(operation);
        } else {
            notReached(operation, slot.error().detail);
        }
    });
}

// No attempt is open, because a preparation moves no money. Its reference is committed with the attempt.
void SendStep::prepare(const OperationPtr& operation, const Sender& sender)
{
    sender.prepare(operation->subject(), [this, operation, sender](providers::ChargeOutcome outcome) {
        Operation::Call& call = operation->call;
        responded(*operation, outcome, sender);
        if (outcome.reference) {
            call.reference = *outcome.reference;
            send(operation);
        } else if (outcome.isReplayedError && call.spentKeys + 1 < kMostPreparationKeys) {
            ++call.spentKeys; // only on a replay, so that another engine arrives at the same key
            send(operation);
        } else if ((outcome.proof == Proof::Refused || outcome.isReplayedError) && call.earlierSends == 0) {
            finish(operation, {Outcome::Kind::Refused, std::move(outcome)});
        } else if (outcome.code) {
            notReached(operation, "the provider did not prepare it: " + *outcome.code);
        } else {
            retry(operation);
        }
    });
}

void SendStep::call(const OperationPtr& operation)
{
    auto slot = std::move(operation->call.slot);
    operation->progress = Progress::PossiblySent;
    const Sender sender = m_context.providers.find(operation->call.providerId);
    if (operation->isLeaseLost || m_context.halted() || !sender) { // found out since the attempt was committed
        slot.reset();
        return finish(operation, Outcome::nothingSent(Outcome::Kind::NotSent));
    }
    providers::Charge request{.subject = operation->subject(),
                              .body = operation->call.body,
                              .sendBefore = std::move(operation->attempt.sendBefore),
                              .sendBeforeBoot = operation->attempt.deadline,
                              .firstAttempt = operation->call.earlierSends == 0};
    sender.send(std::move(slot), std::move(request), [this, operation, sender](providers::ChargeOutcome outcome) {
        responded(*operation, outcome, sender);
        finish(operation, Outcome::of(std::move(outcome)));
    });
}

void SendStep::retry(const OperationPtr& operation)
{
    const Operation::Call& call = operation->call;
    const Sender sender = m_context.providers.find(call.providerId);
    // A recovered operation comes back when its lease ends. One that the provider deferred is kept for one lease.
    const bool waitsForLease = operation->isRecovered()
                               && !(call.deferredUntil && bootTime() - operation->started < m_context.options.lease);
    if (waitsForLease && operation->outcome.kind != Outcome::Kind::Expired) { // only its rows know its send deadline
        Outcome outcome = Outcome::nothingSent(Outcome::Kind::Expired);
        if (call.ifNotFound == IfNotFound::Send && (!sender || sender.row().canInquiry))
            outcome.details.code = "inquiry_failed";
        return finish(operation, std::move(outcome));
    }
    if (m_context.isDraining)
        return m_flow.advance(operation, Stage::Unsent);
    operation->pageDueAt = 0ns;
    if (operation->isPageOverdue())
        return m_flow.advance(operation, Stage::Pending);
    // While one provider is down, operations that no client waits for must not crowd out the others.
    if (waitsForLease || (operation->isWaitOver && isCrowded(m_context, call.providerId)))
        return m_flow.advance(operation, Stage::Done);
    const auto deadline = operation->started
                          + (sender ? sender.row().sendDeadline : providers::ProviderRow().sendDeadline);
    const auto pause = std::min<std::chrono::milliseconds>(200ms * (1 << std::min(operation->tries++, 5)), 5s);
    m_context.loop.after(pause, [this, operation, deadline] {
        if (bootTime() > deadline)
            finish(operation, Outcome::nothingSent(Outcome::Kind::Expired));
        else if (bootTime() < operation->call.deferredUntil && !operation->isLeaseLost)
            retry(operation);
        else
            send(operation);
    });
}

void SendStep::inquire(const OperationPtr& operation, bool cancels)
{
    const auto skipped = [this, operation] {
        if (operation->call.ifNotFound == IfNotFound::Send && !operation->isLeaseLost)
            retry(operation);
        else
            m_flow.advance(operation, Stage::Done);
    };
    const auto done = [this, operation, cancels](providers::InquiryOutcome result) {
        m_context.log.noteCall(m_flow, *operation, "status inquiry", result.charge);
        result.isUnconfirmed = result.isUnconfirmed && !cancels;
        inquired(operation, std::move(result));
    };
    withProvider(operation, [=, this](const Sender& sender) {
        if (!sender.isInternal())
            sender.inquire({.subject = operation->subject(),
                            .cancels = cancels,
                            .isWanted = [operation] { return !operation->isLeaseLost; },
                            .onSkipped = skipped,
                            .onOutcome = done});
        else if (operation->origin == Origin::LateInquiry)
            m_flow.advance(operation, Stage::Done);
        else // only a restore makes an internal operation Unknown
            sendWith(operation, sender);
    });
}

void SendStep::inquired(const OperationPtr& operation, providers::InquiryOutcome result)
{
    Operation::Call& call = operation->call;
    const bool isFirstSend = call.ifNotFound == IfNotFound::Send, mayResend = call.ifNotFound == IfNotFound::Resend;
    if (operation->origin == Origin::LateInquiry && startsStages(operation->request().kind))
        return followStage(operation, std::move(result.charge));
    // Not in the part of a list that was read. That proves nothing, but a re-send under its key returns the outcome.
    const bool isUnlisted = result.charge.code == "incomplete_list";
    const bool isOld = std::chrono::milliseconds(wallClockMs() - providers::timeOfId(operation->id)) > kSureKeyLifetime;
    if (isFirstSend && (isUnlisted ? isOld : result.failed()))
        return notReached(operation, "the status inquiry failed");
    if (result.isUnconfirmed && !isFirstSend && !(mayResend && call.earlierSends < kMostConfirmations)) {
        call.reference = *result.charge.reference; // a confirmation may still arrive, but not after a cancellation
        return inquire(operation, true);
    }
    if ((result.notFound || result.isUnconfirmed || isUnlisted) && (isFirstSend || mayResend)) {
        call.ifNotFound = IfNotFound::Resend;
        m_context.note(*operation, operation->id, "inquiry");
        return send(operation);
    }
    Outcome outcome = Outcome::of(std::move(result.charge), true);
    if (result.notFound && call.ifNotFound == IfNotFound::Fail)
        outcome.kind = Outcome::Kind::NotFound;
    finish(operation, std::move(outcome));
}

// The result of an inquiry about a page or a hold, whose next inquiry is scheduled already.
void SendStep::followStage(const OperationPtr& operation, providers::ChargeOutcome outcome)
{
    if (outcome.stage && outcome.stage->pendingReason == providers::kCustomerAction) {
        outcome.proof = Proof::AwaitingCustomer;
        outcome.code.reset();
    }
    if (!isNews(outcome))
        return m_flow.advance(operation, Stage::Done);
    const Sender sender = m_context.providers.find(operation->call.providerId);
    if (!operation->call.isHeld || outcome.proof != Proof::Authorized || !sender
        || !sender.adapter().kind().hidesCanceledHolds)
        return finish(operation, Outcome::of(std::move(outcome), true));
    const auto done = [this, operation, outcome](providers::InquiryOutcome cancellation) {
        m_context.log.noteCall(m_flow, *operation, "status inquiry", cancellation.charge);
        const bool isCanceled = std::exchange(cancellation.charge.proof, Proof::Lapsed) == Proof::Captured;
        finish(operation, Outcome::of(isCanceled ? cancellation.charge : outcome, true));
    };
    sender.inquire({.subject = {.kind = OperationKind::Cancellation,
                                .operationId = operation->id,
                                .amount = operation->request().amount,
                                .paymentId = operation->id,
                                .paymentReference = outcome.reference.value_or("")},
                    .isWanted = [] { return true; },
                    .onSkipped = [done] { done({}); },
                    .onOutcome = done});
}

void SendStep::responded(Operation& operation, const providers::ChargeOutcome& outcome, const Sender& sender)
{
    m_context.traffic.providerResponded(operation, outcome, sender.row().name);
    m_context.log.noteCall(m_flow, operation, nameOf(operation.request().kind), outcome);
    if (outcome.proof == Proof::NotSent && outcome.httpStatus)
        operation.call.deferredUntil = bootTime() + outcome.retryAfter.value_or(0s);
}

void SendStep::notReached(const OperationPtr& operation, const std::string& why)
{
    if (operation->tries == 0)
        m_context.log.write(m_flow, logging::Level::Warning, "unsent operations",
                            std::string(nameOf(operation->request().kind)) + " cannot be sent yet: " + why,
                            LogSubject::of(*operation));
    m_context.note(*operation, operation->id, "not_sent");
    retry(operation);
}

void SendStep::finish(const OperationPtr& operation, Outcome outcome)
{
    operation->outcome = std::move(outcome);
    m_flow.advance(operation, Stage::Finish);
}

} // namespace tekil::operations

// The steps that speak to providers: a slot, the committed attempt, the call; asking; going on after a takeover.
#include "core/payments/pipeline.h"

#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/payments/batch.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <limits>

namespace tekil::payments {

namespace {

using namespace std::chrono_literals;
using providers::kSendMargin;
using providers::Proof;

// A provider may replay its error under the same key, so an unconfirmed charge is cancelled after one re-send.
constexpr std::int64_t kMostConfirmations = 2;
// A preparation that fails under so many keys in a row fails the payment.
constexpr int kMostPreparationKeys = 6;

void noteResponse(Operation& operation, const providers::ChargeOutcome& outcome, metrics::Recorder& recorder)
{
    using enum metrics::ProviderVerdict;
    if (outcome.isForbidden())
        recorder.providerVerdict(operation.providerId, Forbidden);
    else if (outcome.proof != Proof::Unknown && outcome.proof != Proof::NotSent)
        recorder.providerVerdict(operation.providerId, outcome.proof == Proof::Refused ? Rejected : Processed);
    if (outcome.proof != Proof::NotSent || !outcome.httpStatus)
        return;
    operation.isDeferred = true;
    operation.retryAt = bootTime() + outcome.retryAfter.value_or(0s);
}

providers::ChargeOutcome nothingSent()
{
    providers::ChargeOutcome outcome;
    outcome.proof = Proof::NotSent;
    outcome.code = "not_sent";
    return outcome;
}

} // namespace

void Pipeline::toSend(const OperationPtr& operation)
{
    if (operation->lost) {
        answerPending(operation);
        leave(operation);
        return;
    }
    withProvider(operation, [this, operation](const providers::Sender& sender) { sendWith(operation, sender); });
}

void Pipeline::withProvider(const OperationPtr& operation, const UseProvider& use)
{
    if (const providers::Sender sender = m_providers.find(operation->providerId);
        sender && sender.row().version >= operation->leastProviderVersion) {
        use(sender);
        return;
    }
    const auto failed = [this, operation](const Error& error) { notReached(operation, error.detail); };
    const bool taken = m_chores.push(jobs::Chore{[this, operation, use](db::Connection& connection) -> Result<void> {
                                                     const auto sender = m_providers.load(connection,
                                                                                          operation->providerId);
                                                     if (!sender)
                                                         return sender.error();
                                                     operation->leastProviderVersion = 0;
                                                     use(*sender);
                                                     return {};
                                                 },
                                                 failed});
    if (!taken)
        failed(Error{ErrorCode::Overloaded, "the queue is full"});
}

void Pipeline::sendWith(const OperationPtr& operation, const providers::Sender& sender)
{
    if (halted()) {
        sendAgainLater(operation);
        return;
    }
    if (sender.isInternal()) { // its reservation is all that it needs
        toFinish(operation, "captured",
                 {.proof = Proof::Captured, .reference = {}, .code = {}, .httpStatus = {}, .answer = {}});
        return;
    }
    if (operation->asksFirst && sender.row().canInquiry) {
        ask(operation);
        return;
    }
    if (operation->lacksToken) {
        notReached(operation, "this engine's secrets key cannot decrypt its card token");
        return;
    }
    // New settings may lead to another provider account, which does not know the prepared charge.
    if (std::exchange(operation->providerVersion, sender.row().version) != sender.row().version && operation->sent == 0)
        operation->reference.clear();
    const providers::Subject subject = operation->subject();
    if (subject.reference.empty() && sender.needsPreparation(subject)) {
        prepare(operation, sender);
        return;
    }
    auto body = sender.bodyOf(subject);
    if (!body) {
        notReached(operation, "the provider's adapter cannot build its request");
        return;
    }
    if (operation->chargeBody.empty())
        operation->chargeBody = *std::move(body);
    sender.acquire([this, operation](Result<std::unique_ptr<providers::Slot>> slot) {
        if (slot)
            useSlot(operation, *std::move(slot));
        else if (slot.error().code == ErrorCode::ProviderUnavailable)
            sendAgainLater(operation);
        else
            notReached(operation, slot.error().detail);
    });
}

// No attempt is open, because this step moves no money. Its reference is committed with the attempt.
void Pipeline::prepare(const OperationPtr& operation, const providers::Sender& sender)
{
    sender.prepare(operation->subject(), [this, operation](providers::ChargeOutcome outcome) {
        noteResponse(*operation, outcome, m_recorder);
        if (outcome.reference) {
            operation->reference = *outcome.reference;
            toSend(operation);
        } else if (outcome.isReplayedError && operation->spentKeys + 1 < kMostPreparationKeys) {
            ++operation->spentKeys; // only on a replay, so that another engine arrives at the same key
            toSend(operation);
        } else if ((outcome.proof == Proof::Refused || outcome.isReplayedError) && operation->sent == 0) {
            toFinish(operation, "refused", std::move(outcome));
        } else if (outcome.code) {
            notReached(operation, "the provider did not prepare it: " + *outcome.code);
        } else {
            sendAgainLater(operation);
        }
    });
}

void Pipeline::useSlot(const OperationPtr& operation, std::unique_ptr<providers::Slot> slot)
{
    operation->slot = std::move(slot);
    if (!push(m_attempts, operation)) {
        operation->slot.reset();
        answerPending(operation);
        leave(operation);
    }
}

Result<void> Pipeline::openAttempts(db::Connection& connection, Batch& batch)
{
    if (halted()) {
        for (const OperationPtr& operation : batch) {
            operation->slot.reset();
            sendAgainLater(operation);
        }
        return {};
    }
    std::vector<std::string> bodies;
    std::vector<std::int32_t> versions;
    std::vector<std::optional<std::string>> references;
    for (const OperationPtr& operation : batch) {
        bodies.push_back(operation->chargeBody);
        versions.push_back(operation->providerVersion);
        references.push_back(operation->reference.empty() ? std::nullopt : std::optional(operation->reference));
    }
    db::Params params;
    params.add(idsOf(batch)).add(epochsOf(batch)).add(bodies).add(m_options.instance);
    params.add(milliseconds(m_options.lease)).add(kSendMargin).add(versions).add(references);
    // Read before the server counts what remains, so that our end is never later than the row's.
    const auto before = bootTime();
    if (fault::at(fault::AttemptBefore))
        return fault::away();
    const auto rows = connection.run(sql::payments::openAttempts, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::AttemptAfter))
        return fault::inDoubt();
    ByOperation waiting(batch);
    for (int row = 0; row < rows->count(); ++row) {
        const OperationPtr operation = waiting.take(rows->uuid(row, 0));
        if (rows->isNull(row, 4)) {
            send(operation, {.number = static_cast<int>(rows->int64(row, 1)),
                             .sendBefore = rows->text(row, 2),
                             .began = before,
                             .remaining = std::chrono::microseconds(rows->int64(row, 3))});
            continue;
        }
        operation->slot.reset();
        if (rows->text(row, 4) == "provider_changed") {
            operation->leastProviderVersion = std::numeric_limits<std::int32_t>::max();
            toSend(operation);
        } else {
            toFinish(operation, "expired", nothingSent());
        }
    }
    for (const OperationPtr& operation : waiting.rest()) {
        operation->slot.reset();
        operation->lost = true;
        answerPending(operation);
        leave(operation);
    }
    return {};
}

void Pipeline::send(const OperationPtr& operation, const OpenAttempt& attempt)
{
    auto slot = std::move(operation->slot);
    operation->attempt = attempt.number;
    operation->wasSent = true;
    operation->attemptBegan = attempt.began;
    operation->sendBefore = attempt.began + attempt.remaining;
    providers::Charge charge{.subject = operation->subject(),
                             .body = operation->chargeBody,
                             .sendBefore = std::string(attempt.sendBefore),
                             .sendBeforeBoot = operation->sendBefore,
                             .firstAttempt = operation->sent == 0};
    const providers::Sender sender = m_providers.find(operation->providerId);
    if (operation->lost || halted() || !sender) { // found out since: the lease, or what the database had confirmed
        slot.reset();
        toFinish(operation, "not_sent", nothingSent());
        return;
    }
    sender.send(std::move(slot), std::move(charge), [this, operation, sender](providers::ChargeOutcome outcome) {
        noteResponse(*operation, outcome, m_recorder);
        if (outcome.reachedProvider())
            m_recorder.providerResponded(operation->providerId, sender.row().name, bootTime() - outcome.sentAt);
        std::string proof(nameOf(outcome.proof));
        toFinish(operation, std::move(proof), std::move(outcome));
    });
}

void Pipeline::refuseAttempts(const Batch& batch, const Error& error)
{
    spdlog::error("attempts could not be opened: {}", error.detail);
    for (const OperationPtr& operation : batch) {
        operation->slot.reset(); // nothing was sent over it, and others may use it
        if (m_attempts.at(operation->route()).connected() || error.code == ErrorCode::ConstraintViolated) {
            sendAgainLater(operation);
            continue;
        }
        answerPending(operation);
        leave(operation);
    }
}

void Pipeline::sendAgainLater(const OperationPtr& operation)
{
    // Taken over, it comes back by itself when its lease ends. And while one provider is away, what its clients no
    // longer wait for must not fill the room that the others need.
    // A provider that deferred it is there, so it is kept for the length of one lease.
    const bool waitsForLease = operation->recovered
                               && !(operation->isDeferred && bootTime() - operation->started < m_options.lease);
    if (waitsForLease && !std::exchange(operation->deadlineChecked, true)) { // its age is only in its rows
        providers::ChargeOutcome outcome = nothingSent();
        if (const auto sender = m_providers.find(operation->providerId);
            operation->asksFirst && (!sender || sender.row().canInquiry))
            outcome.code = "inquiry_failed";
        toFinish(operation, "expired", std::move(outcome));
        return;
    }
    if (m_draining) {
        const std::lock_guard lock(m_mutex);
        m_unsent.push_back(operation);
    }
    if (waitsForLease || m_draining || (operation->due && isCrowded(operation->providerId))) {
        leave(operation);
        return;
    }
    const providers::Sender sender = m_providers.find(operation->providerId);
    const auto deadline = sender ? sender.row().sendDeadline : providers::ProviderRow().sendDeadline;
    const auto wait = std::min<std::chrono::milliseconds>(200ms * (1 << std::min(operation->tries, 5)), 5s);
    ++operation->tries;
    m_loop.after(wait, [this, operation, deadline] {
        if (bootTime() - operation->started > deadline)
            toFinish(operation, "expired", nothingSent());
        else if (bootTime() < operation->retryAt && !operation->lost)
            sendAgainLater(operation);
        else
            toSend(operation);
    });
}

void Pipeline::notReached(const OperationPtr& operation, const std::string& why)
{
    if (operation->tries == 0)
        spdlog::warn("payment {} cannot be sent yet: {}", operation->id.text(), why);
    m_events.note(operation->submission().merchantId, operation->submission().key, operation->id, "not_sent");
    sendAgainLater(operation);
}

void Pipeline::ask(const OperationPtr& operation, bool cancels)
{
    withProvider(operation, [this, operation, cancels](const providers::Sender& sender) {
        if (sender.isInternal()) { // only a restore makes it Unknown
            if (operation->afterEnd)
                leave(operation);
            else
                sendWith(operation, sender);
            return;
        }
        const auto skipped = [this, operation] {
            if (operation->asksFirst && !operation->lost)
                sendAgainLater(operation);
            else
                leave(operation); // due again when its lease ends
        };
        sender.inquire({.subject = operation->subject(),
                        .cancels = cancels,
                        .isWanted = [operation] { return !operation->lost; },
                        .onSkipped = skipped,
                        .onOutcome =
                            [this, operation, cancels](providers::InquiryOutcome outcome) {
                                outcome.isUnconfirmed = outcome.isUnconfirmed && !cancels;
                                answered(operation, std::move(outcome));
                            }});
    });
}

// What an inquiry brought.
void Pipeline::answered(const OperationPtr& operation, providers::InquiryOutcome outcome)
{
    if (operation->asksFirst && outcome.failed()) {
        notReached(operation, "the status inquiry failed");
        return;
    }
    const bool mayConfirm = operation->asksFirst || (operation->sendIfNotFound && operation->sent < kMostConfirmations);
    if (outcome.isUnconfirmed && !mayConfirm) { // a confirmation may still arrive, but not after a cancellation
        operation->reference = *outcome.charge.reference;
        ask(operation, true);
        return;
    }
    if ((outcome.notFound || outcome.isUnconfirmed)
        && (std::exchange(operation->asksFirst, false) || operation->sendIfNotFound)) {
        m_events.note(operation->submission().merchantId, operation->submission().key, operation->id, "inquiry");
        toSend(operation);
        return;
    }
    operation->asked = true;
    // By the time of asking: a charge may arrive between that and the booking of the answer.
    const bool notCharged = outcome.notFound && operation->graceOver;
    std::string proof(notCharged ? "not_found" : nameOf(outcome.charge.proof));
    toFinish(operation, std::move(proof), std::move(outcome.charge));
}

void Pipeline::resume(Resumed resumed, ResumeAt step)
{
    const auto method = openToken(resumed.method, m_options.secretsKey);
    const auto buyer = openToken(resumed.buyer, m_options.secretsKey);
    // A slow provider must not fill the worker. Recovery, which is fair over providers, takes these when the lease
    // ends.
    if (step == ResumeAt::SendQueued && (isCrowded(resumed.providerId) || !method || !buyer))
        return;
    PaymentRequest request{.invoiceId = std::move(resumed.invoiceId),
                           .invoiceIsNumber = resumed.invoiceIsNumber,
                           .amount = resumed.amount,
                           .accountId = {},
                           .customerId = {},
                           .paymentType = {},
                           .description = {},
                           .provider = {},
                           .method = providers::TextFields::fromJson(method.value_or("")),
                           .buyer = providers::TextFields::fromJson(buyer.value_or(""))};
    const auto operation = std::make_shared<Operation>(resumed.operationId,
                                                       Submission{.merchantId = resumed.merchantId,
                                                                  .key = std::move(resumed.key),
                                                                  .request = std::move(request),
                                                                  .wait = std::chrono::hours(24),
                                                                  .onAnswer = [](const Answer&) {}});
    operation->answer({}); // its client has gone, or asks anew
    operation->started = bootTime();
    operation->recovered = step != ResumeAt::SendQueued;
    operation->due = step == ResumeAt::SendQueued;
    operation->afterEnd = step == ResumeAt::AskEnded;
    operation->accepted = step != ResumeAt::Accept;
    operation->asksFirst = step == ResumeAt::Accept || step == ResumeAt::Send;
    operation->lacksToken = !method || !buyer;
    operation->epoch = resumed.epoch;
    operation->providerId = resumed.providerId;
    operation->chargeBody = std::move(resumed.chargeBody);
    operation->graceOver = resumed.graceOver;
    operation->reference = std::move(resumed.reference);
    operation->sent = resumed.sent;
    operation->leastProviderVersion = resumed.providerVersion;
    {
        const std::lock_guard lock(m_mutex);
        if (!m_inFlight.emplace(operation->id, operation).second)
            return; // still in our hands, though its lease has ended: that one finds it lost and lets go
        if (operation->recovered)
            ++m_recovered[operation->providerId].held;
        operation->counted = true;
        ++m_ofProvider[operation->providerId];
    }
    switch (step) {
    case ResumeAt::Accept: toAccept(operation); return;
    case ResumeAt::Send:
    case ResumeAt::SendQueued:
    case ResumeAt::SendAgain: toSend(operation); return;
    case ResumeAt::CloseAttempt:
        operation->attempt = resumed.openAttempt;
        operation->outcome.code = "sender_lost";
        toFinish(operation, "unknown", operation->outcome);
        return;
    case ResumeAt::Ask:
    case ResumeAt::AskEnded:
    case ResumeAt::AskThenSend:
        operation->sendIfNotFound = step == ResumeAt::AskThenSend;
        ask(operation);
        return;
    case ResumeAt::GiveBack: toFinish(operation, "left", {}); return;
    case ResumeAt::Book:
        operation->attempt = resumed.openAttempt;
        toFinish(operation, std::move(resumed.proof), std::move(resumed.outcome));
        return;
    }
}

} // namespace tekil::payments

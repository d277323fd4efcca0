// The second step: the money is reserved. If a provider connection is ready, the first attempt commits with it.
#include "core/payments/pipeline.h"

#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/payments/batch.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::payments {

void Pipeline::toAccept(const OperationPtr& operation)
{
    operation->tries = 0;
    if (!push(m_accepts, operation)) {
        operation->answer(refused(ErrorCode::Draining, "this engine is shutting down; retry"));
        leave(operation);
    }
}

// A recovered payment may have to ask its provider first, and a prepared charge needs a call before its attempt.
void Pipeline::takeReadySlot(Operation& operation) const
{
    if (operation.slot || operation.recovered || m_options.queuesPayments || halted())
        return;
    const providers::Sender sender = m_providers.find(operation.providerId);
    const providers::Subject subject = operation.subject();
    if (!sender || sender.isInternal() || sender.needsPreparation(subject))
        return;
    auto slot = sender.takeReady();
    auto body = slot ? sender.bodyOf(subject) : std::nullopt;
    if (!body)
        return;
    operation.slot = std::move(slot);
    operation.chargeBody = *std::move(body);
    operation.providerVersion = sender.row().version;
}

// Recovered payments are not queued, because their provider must be asked before they are sent.
Result<db::Rows> Pipeline::runAccept(db::Connection& connection, const Batch& batch) const
{
    db::Params params;
    params.add(idsOf(batch)).add(epochsOf(batch)).add(m_options.instance);
    if (m_options.queuesPayments) {
        std::vector<Uuid> queued;
        for (const OperationPtr& operation : batch)
            if (!operation->recovered)
                queued.push_back(operation->id);
        return connection.run(sql::payments::acceptQueued, params.add(queued).add(milliseconds(m_options.lease)));
    }
    std::vector<std::optional<std::string>> bodies;
    std::vector<std::optional<std::int64_t>> versions;
    for (const OperationPtr& operation : batch) {
        const bool sends = operation->slot && !halted();
        bodies.push_back(sends ? std::optional(operation->chargeBody) : std::nullopt);
        versions.push_back(sends ? std::optional(operation->providerVersion) : std::nullopt);
    }
    params.add(m_options.announcesRequests()).add(bodies).add(versions);
    return connection.run(sql::payments::acceptAndSend,
                          params.add(milliseconds(m_options.lease)).add(providers::kSendMargin));
}

// Slots are kept over a retry, because a commit in doubt may have opened their attempts.
Result<void> Pipeline::accept(db::Connection& connection, Batch& batch)
{
    bool sends = false;
    for (const OperationPtr& operation : batch) {
        takeReadySlot(*operation);
        sends = sends || operation->slot;
    }
    const auto began = bootTime(); // before the server counts what remains, so that our deadline is never the later one
    if (fault::at(fault::AcceptBefore) || (sends && fault::at(fault::AttemptBefore)))
        return fault::away();
    const auto rows = runAccept(connection, batch);
    if (!rows)
        return rows.error();
    if (fault::at(fault::AcceptAfter) || (sends && fault::at(fault::AttemptAfter)))
        return fault::inDoubt();
    ByOperation waiting(batch);
    for (int row = 0; row < rows->count(); ++row) {
        const OperationPtr operation = waiting.take(rows->uuid(row, 0));
        if (rows->text(row, 1) == "accepted")
            afterAccept(operation, *rows, row, began);
        else
            afterRefusedAccept(operation, *rows, row);
    }
    return {};
}

void Pipeline::afterAccept(const OperationPtr& operation, const db::Rows& rows, int row, std::chrono::nanoseconds began)
{
    m_recorder.accepted(operation->submission().merchantId, operation->providerId);
    m_changed = true;
    if (m_options.queuesPayments && !operation->recovered) {
        leaveToWorker(operation);
        return;
    }
    operation->accepted = true;
    if (operation->due)
        answerPending(operation);
    // Without an attempt here, the attempt step finds one whose commit was in doubt, or says why there is none.
    if (!operation->slot)
        toSend(operation);
    else if (rows.isNull(row, 5))
        useSlot(operation, std::move(operation->slot));
    else
        send(operation, {.sendBefore = rows.text(row, 5),
                         .began = began,
                         .remaining = std::chrono::microseconds(rows.int64(row, 6))});
}

void Pipeline::afterRefusedAccept(const OperationPtr& operation, const db::Rows& rows, int row)
{
    operation->slot.reset();
    operation->chargeBody.clear();
    const std::string_view outcome = rows.text(row, 1);
    if (outcome == "again" && ++operation->tries < kMaxTries && push(m_accepts, operation))
        return;
    if (outcome == "declined") {
        m_recorder.accepted(operation->submission().merchantId, operation->providerId);
        m_changed = true;
        ++m_ended;
        operation->answer({.kind = Answer::Kind::Ended,
                           .status = static_cast<int>(rows.int64(row, 3)),
                           .body = std::string(rows.text(row, 4)),
                           .operationId = operation->id});
    } else if (outcome == "duplicate") {
        m_recorder.conflicted(operation->submission().merchantId);
        operation->answer({.kind = Answer::Kind::Duplicate, .operationId = rows.uuid(row, 2)});
    } else if (outcome == "again") {
        dropClaim(operation, "too_busy",
                  refused(ErrorCode::Overloaded, "a request for this invoice is being processed; retry"));
    } else {
        operation->answer(refused(ErrorCode::Overloaded, "another engine is processing this request; retry"));
    }
    leave(operation);
}

void Pipeline::refuseAccepts(const Batch& batch, const Error& error)
{
    spdlog::error("claims could not be accepted: {}", error.detail);
    for (const OperationPtr& operation : batch) {
        operation->slot.reset();
        if (error.code == ErrorCode::ConstraintViolated) {
            dropClaim(operation, "cannot_be_booked",
                      refused(ErrorCode::RequestInvalid, "the ledger refused the payment"));
        } else if (error.code == ErrorCode::SerializationFailed && !operation->recovered) {
            // Nothing of it happened, and its client is told to come again: the key is free for that.
            dropClaim(operation, "too_busy", {.kind = Answer::Kind::Refused, .error = error});
        } else {
            operation->answer({.kind = Answer::Kind::Refused, .error = error});
        }
        leave(operation);
    }
}

void Pipeline::dropClaim(const OperationPtr& operation, std::string_view why, Answer answer)
{
    const auto stays = [operation](const Error& error) {
        spdlog::warn("claim {} remains until its lease expires: {}", operation->id.text(), error.detail);
        operation->answer(refused(ErrorCode::Overloaded, "the request is being processed; retry"));
    };
    jobs::Chore chore{
        .run = [this, operation, why, answer = std::move(answer)](db::Connection& connection) -> Result<void> {
            db::Params params;
            params.add(operation->id).add(operation->epoch).add(m_options.instance).add(why);
            const auto dropped = connection.run(sql::payments::dropClaim, params);
            if (!dropped)
                return dropped.error();
            operation->answer(answer);
            return {};
        },
        .failed = stays};
    if (!m_chores.push(std::move(chore)))
        stays(Error{ErrorCode::Overloaded, "the queue is full"});
}

} // namespace tekil::payments

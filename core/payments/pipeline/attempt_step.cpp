#include "core/payments/pipeline/attempt_step.h"

#include "core/base/fault.h"
#include "core/db/connect_failures.h"
#include "sql_queries.h"

#include <limits>

namespace tekil::operations {

namespace {

// Of tekil.open_attempts.
enum Column : std::uint8_t { Id, Number, SendBefore, RemainingUs, Refusal };

std::optional<std::string> referenceOf(const Operation& operation)
{
    return operation.call.reference.empty() ? std::nullopt : std::optional(operation.call.reference);
}

} // namespace

Result<void> AttemptStep::run(db::Connection& connection, Batch& batch)
{
    if (m_context.halted()) {
        for (const OperationPtr& operation : batch)
            notOpened(operation, Stage::Retry);
        return {};
    }
    db::Params params = idsAndEpochs(batch);
    params.add(column<std::string>(batch, [](const Operation& operation) { return operation.call.body; }));
    params.add(m_context.options.instance).add(milliseconds(m_context.options.lease)).add(providers::kSendMargin);
    params.add(column<std::int32_t>(batch, [](const Operation& operation) { return operation.call.version; }));
    params.add(column<std::optional<std::string>>(batch, referenceOf));
    const auto began = bootTime(); // before the server counts what remains, so that our deadline is never the later one
    if (fault::at(fault::AttemptBefore))
        return fault::away();
    const auto rows = connection.run(sql::operations::openAttempts, params);
    if (!rows)
        return rows.error();
    if (fault::at(fault::AttemptAfter))
        return fault::inDoubt();
    ByOperation waiting(batch);
    for (int row = 0; row < rows->count(); ++row) {
        const OperationPtr operation = waiting.take(rows->uuid(row, Id));
        if (rows->isNull(row, Refusal)) {
            operation->attempt = {.number = static_cast<int>(rows->int64(row, Number)),
                                  .began = began,
                                  .deadline = began + std::chrono::microseconds(rows->int64(row, RemainingUs)),
                                  .sendBefore = std::string(rows->text(row, SendBefore))};
            m_flow.advance(operation, Stage::Call);
        } else if (rows->text(row, Refusal) == "provider_changed") {
            operation->call.leastVersion = std::numeric_limits<std::int32_t>::max();
            if (operation->progress != Progress::PossiblySent && !operation->isRecovered())
                operation->call.body.clear(); // no attempt has it, so it is built for the new settings
            notOpened(operation, Stage::Send);
        } else if (rows->text(row, Refusal) == "event_waiting") {
            notOpened(operation, Stage::Retry);
        } else {
            operation->outcome = Outcome::nothingSent(Outcome::Kind::Expired);
            notOpened(operation, Stage::Finish);
        }
    }
    for (const OperationPtr& operation : waiting.rest()) {
        operation->isLeaseLost = true;
        notOpened(operation, Stage::Pending);
    }
    return {};
}

void AttemptStep::fail(const Batch& batch, const Error& error)
{
    db::logFailure("attempts could not be opened", error, logging::Level::Error);
    const bool isOver = error.code == ErrorCode::DatabaseUnavailable || error.code == ErrorCode::CommitInDoubt;
    for (const OperationPtr& operation : batch)
        notOpened(operation, isOver ? Stage::Pending : Stage::Retry);
}

void AttemptStep::notOpened(const OperationPtr& operation, Stage next)
{
    operation->call.slot.reset(); // nothing was sent over it, and others may use it
    m_flow.advance(operation, next);
}

} // namespace tekil::operations

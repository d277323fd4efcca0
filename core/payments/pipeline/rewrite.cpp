#include "core/payments/pipeline/rewrite.h"

#include "core/payments/pipeline/claim_step.h"
#include "core/payments/pipeline/resume.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::operations {

namespace {

constexpr int kBatch = 32; // accepted one by one, within one statement timeout

Result<void> acceptAgain(const Context& context, db::Connection& connection, const Batch& batch)
{
    std::vector<db::Arguments> items;
    for (const OperationPtr& operation : batch) {
        const Outcome& outcome = operation->outcome;
        const bool isKnown = !context.inFlight.contains(operation->id) && outcome.isFinal();
        db::Arguments& item = items.emplace_back().set("id", operation->id).set("instance", context.options.instance);
        item.set("age_ms", (bootTime() - operation->started) / std::chrono::milliseconds(1));
        item.set("outcome", isKnown ? std::optional(nameOf(outcome.kind)) : std::nullopt);
        item.set("reference", isKnown ? outcome.details.reference : std::nullopt);
        item.set("code", isKnown ? outcome.details.code : std::nullopt);
    }
    const auto accepted = db::runBatch(connection, sql::recovery::rewriteClaims, items);
    return accepted ? Result<void>() : accepted.error();
}

void resumeAfterLoss(Context& context, Flow& flow, const Operation& operation, std::int64_t epoch, int attempt)
{
    const bool isKnown = operation.outcome.isFinal();
    Resumed resumed{.operationId = operation.id,
                    .epoch = epoch,
                    .merchantId = operation.submission().merchantId,
                    .key = operation.submission().key,
                    .providerId = operation.call.providerId,
                    .request = operation.request(),
                    .parties = operation.call.parties,
                    .body = operation.call.body,
                    .paymentReference = operation.call.paymentReference,
                    .openAttempt = attempt,
                    .sent = attempt,
                    .ifNotFound = IfNotFound::Send,
                    .outcome = isKnown ? operation.outcome : senderLost()};
    resumed.outcome.details.sentAt = {}; // of the lost attempt, so it cannot be compared with the new one's deadline
    resume(context, flow, std::move(resumed), isKnown || attempt > 0 ? Stage::Finish : Stage::Send);
}

Result<void> rewriteBatch(Context& context, Flow& flow, db::Connection& connection, const Batch& batch)
{
    const auto claimed = claimKeys(connection, batch, context.options, std::nullopt);
    if (!claimed)
        return claimed.error();
    if (auto accepted = acceptAgain(context, connection, batch); !accepted)
        return accepted;
    const auto sentBody = [](const Operation& operation) {
        return operation.progress == Progress::PossiblySent ? std::optional(operation.call.body) : std::nullopt;
    };
    // What is not in flight any more cannot change, so that is read first.
    const auto held = column<bool>(batch,
                                   [&](const Operation& operation) { return context.inFlight.contains(operation.id); });
    db::Params params;
    params.add(column<Uuid>(batch, &Operation::id)).add(column<std::optional<std::string>>(batch, sentBody)).add(held);
    const auto rows = connection.run(sql::recovery::restoreSent,
                                     params.add(context.options.instance).add(milliseconds(context.options.lease)));
    if (!rows)
        return rows.error();
    if (claimed->count() > 0)
        spdlog::critical("{} operations whose records were lost have been written again", claimed->count());
    ByOperation remembered(batch);
    for (int row = 0; row < rows->count(); ++row)
        resumeAfterLoss(context, flow, *remembered.take(rows->uuid(row, 0)), rows->int64(row, 1),
                        static_cast<int>(rows->int64(row, 2)));
    return {};
}

} // namespace

Result<void> rewrite(Context& context, Flow& flow, db::Connection& connection, const Batch& remembered)
{
    for (auto from = remembered.begin(); from != remembered.end();) {
        const auto until = std::ranges::next(from, kBatch, remembered.end());
        if (auto done = rewriteBatch(context, flow, connection, Batch(std::exchange(from, until), until)); !done)
            return done;
    }
    return {};
}

} // namespace tekil::operations

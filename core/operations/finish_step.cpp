#include "core/operations/finish_step.h"

#include "core/base/fault.h"
#include "core/providers/alias_store.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::operations {

namespace {

constexpr std::chrono::seconds kConflictPause{1};

enum Column : std::uint8_t { Id, Verdict, State, Status, Body };

// A provider's response may repeat the token. A short one could be a part of other values, so it counts only as a whole
// string.
std::optional<std::string> withoutToken(std::optional<std::string> json, const providers::TextFields& method)
{
    constexpr std::size_t kUnmistakable = 12;
    for (const char* name : {"token", "customer"}) {
        if (!json || method[name].empty())
            continue;
        std::string token = quoteJson(method[name]), mask = R"("***")";
        if (method[name].size() >= kUnmistakable) {
            token = token.substr(1, token.size() - 2);
            mask = "***";
        }
        for (std::size_t at = json->find(token); at != std::string::npos; at = json->find(token, at + mask.size()))
            json->replace(at, token.size(), mask);
    }
    return json;
}

// See tekil.follow_provider.
std::string detailsJson(const providers::StageDetails& stage, const std::optional<SecretsKey>& key)
{
    JsonWriter json;
    if (!stage.until.empty())
        json.member("until", stage.until);
    if (!stage.redirectUrl.empty())
        json.member("redirectUrl", stage.redirectUrl);
    if (const auto method = stage.method.json())
        json.member("method", key ? key->encryptToken(*method) : *method);
    if (stage.chargedMinor)
        json.number("chargedMinor", *stage.chargedMinor);
    return json.take();
}

// What the engine knows of an ordinary charge. tekil.complete_charges checks the rest.
bool isOrdinary(const OperationPtr& operation)
{
    const providers::ChargeOutcome& details = operation->outcome.details;
    return operation->isCharge() && operation->outcome.kind == Outcome::Kind::Captured
           && !operation->outcome.isFromInquiry && operation->epoch == 1 && operation->attempt.number == 1
           && details.reference && details.httpStatus && !details.code && details.sentAt < operation->attempt.deadline;
}

} // namespace

Result<db::Rows> recordOutcomes(db::Connection& connection, const std::vector<Report>& reports, Uuid instance,
                                const std::optional<SecretsKey>& key)
{
    std::vector<Uuid> ids;
    std::vector<std::int64_t> epochs;
    std::vector<std::string_view> outcomes;
    std::vector<std::optional<std::int64_t>> attempts, statuses, sentAfterUs;
    std::vector<std::optional<std::string>> references, codes, bodies, stages;
    std::vector<bool> asked, sentLate;
    for (const auto& [id, epoch, outcome, attempt, method] : reports) {
        ids.push_back(id);
        epochs.push_back(epoch);
        attempts.push_back(attempt.number > 0 ? std::optional(attempt.number) : std::nullopt);
        outcomes.push_back(nameOf(outcome.kind));
        references.push_back(outcome.details.reference);
        codes.push_back(outcome.details.code);
        statuses.push_back(outcome.details.httpStatus);
        bodies.push_back(withoutToken(outcome.details.answer, method));
        stages.push_back(outcome.details.stage ? std::optional(detailsJson(*outcome.details.stage, key))
                                               : std::nullopt);
        asked.push_back(outcome.isFromInquiry);
        const auto sentAt = outcome.details.sentAt;
        const bool wasSent = sentAt.count() > 0 && attempt.number > 0;
        sentAfterUs.push_back(wasSent ? std::optional((sentAt - attempt.began) / std::chrono::microseconds(1))
                                      : std::nullopt);
        sentLate.push_back(wasSent && sentAt >= attempt.deadline);
    }
    db::Params params;
    params.add(ids).add(epochs).add(attempts).add(outcomes).add(references).add(codes).add(statuses).add(bodies);
    params.add(instance).add(asked).add(sentAfterUs).add(sentLate).add(stages);
    return connection.run(sql::operations::finish, params);
}

Result<void> FinishStep::run(db::Connection& connection, Batch& batch)
{
    providers::AliasBatch aliases;
    for (const OperationPtr& operation : batch) {
        const Outcome& outcome = operation->outcome;
        if (outcome.details.reference && isPartOfCharge(operation->request().kind))
            aliases.add(operation->request().paymentId.value_or(operation->id), *outcome.details.reference,
                        outcome.details.aliases, outcome.isFromInquiry);
    }
    if (fault::at(fault::FinishBefore))
        return fault::away();
    if (auto stored = aliases.store(connection); !stored)
        return stored;
    if (auto completed = completeOrdinary(connection, batch); !completed || batch.empty())
        return completed;
    std::vector<Report> reports;
    for (const OperationPtr& operation : batch)
        reports.push_back(
            {operation->id, operation->epoch, operation->outcome, operation->attempt, operation->request().method});
    const auto rows = recordOutcomes(connection, reports, m_context.options.instance, m_context.options.secretsKey);
    if (!rows)
        return rows.error();
    if (fault::at(fault::FinishAfter))
        return fault::inDoubt();
    ByOperation waiting(batch);
    for (int row = 0; row < rows->count(); ++row)
        recorded(waiting.take(rows->uuid(row, Id)), *rows, row);
    return {};
}

// A transaction of its own, because locking the accounts of the others after these could deadlock.
Result<void> FinishStep::completeOrdinary(db::Connection& connection, Batch& batch)
{
    using Text = std::optional<std::string>;
    Batch ordinary;
    std::ranges::copy_if(batch, std::back_inserter(ordinary), isOrdinary);
    if (ordinary.empty())
        return {};
    const auto referenceOf = [](const Operation& operation) { return operation.outcome.details.reference; };
    const auto statusOf = [](const Operation& operation) { return operation.outcome.details.httpStatus; };
    const auto bodyOf = [](const Operation& operation) {
        return withoutToken(operation.outcome.details.answer, operation.request().method);
    };
    db::Params params;
    params.add(column<Uuid>(ordinary, &Operation::id)).add(column<Text>(ordinary, referenceOf));
    params.add(column<std::optional<std::int64_t>>(ordinary, statusOf)).add(column<Text>(ordinary, bodyOf));
    params.add(m_context.options.instance).add(m_context.options.hasSubscribers());
    const auto rows = connection.run(sql::payments::complete, params);
    if (!rows)
        return rows.error();
    if (rows->count() > 0 && fault::at(fault::FinishAfter))
        return fault::inDoubt();
    ByOperation waiting(batch);
    for (int row = 0; row < rows->count(); ++row) {
        const OperationPtr operation = waiting.take(rows->uuid(row, 0));
        operation->attempt = {};
        m_context.traffic.finished(*operation, true);
        respond(operation, {.kind = Response::Kind::Final,
                            .status = 201,
                            .body = std::string(rows->text(row, 1)),
                            .operationId = operation->id});
    }
    batch = waiting.rest();
    return {};
}

void FinishStep::recorded(const OperationPtr& operation, const db::Rows& rows, int row)
{
    operation->attempt = {};
    const bool isLost = rows.text(row, Verdict) == "lost", isFinal = !rows.isNull(row, Body);
    if (isLost && rows.isNull(row, State) && operation->origin != Origin::LateInquiry)
        m_context.watch.recordIsGone(operation->id);
    m_context.traffic.finished(*operation, isFinal && !isLost);
    if (isFinal)
        respond(operation, {.kind = Response::Kind::Final,
                            .status = static_cast<int>(rows.int64(row, Status)),
                            .body = std::string(rows.text(row, Body)),
                            .operationId = operation->id});
    else
        m_flow.advance(operation, !isLost && rows.text(row, State) == "Processing" ? Stage::Retry : Stage::Pending);
}

void FinishStep::fail(const Batch& batch, const Error& error)
{
    spdlog::error("cannot record outcomes: {}", error.detail);
    for (const OperationPtr& operation : batch) {
        if (error.code == ErrorCode::ConstraintViolated && operation->outcome.kind != Outcome::Kind::Unknown) {
            operation->outcome.kind = Outcome::Kind::Unknown; // the ledger refuses the outcome, which opens a case
            operation->outcome.details.code = "posting_failed";
            m_flow.advance(operation, Stage::Finish);
        } else if (error.code == ErrorCode::SerializationFailed) { // the outcome and the lease are kept meanwhile
            m_flow.respondWithStatus(operation);
            m_context.loop.after(kConflictPause, [this, operation] { m_flow.advance(operation, Stage::Finish); });
        } else {
            m_flow.advance(operation, Stage::Pending);
        }
    }
}

} // namespace tekil::operations

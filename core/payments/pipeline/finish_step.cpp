#include "core/payments/pipeline/finish_step.h"

#include "core/base/fault.h"
#include "core/db/connect_failures.h"
#include "core/db/timeouts.h"
#include "sql_queries.h"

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

// See tekil.follow_provider, tekil.follow_page and tekil.end_operations.
std::optional<std::string> detailsJson(const providers::ChargeOutcome& outcome, const std::optional<SecretsKey>& key)
{
    JsonWriter json;
    const bool hasCode = !outcome.bank.authorizationCode.empty();
    if (outcome.refusal)
        json.raw("error", *outcome.refusal);
    if (hasCode)
        json.boolean("hasAuthorizationCode", true);
    if (!outcome.stage)
        return outcome.refusal || hasCode ? std::optional(json.take()) : std::nullopt;
    const providers::StageDetails& stage = *outcome.stage;
    if (!stage.until.empty())
        json.member("until", stage.until);
    if (!stage.redirectUrl.empty())
        json.member("redirectUrl", stage.redirectUrl);
    if (const auto method = stage.method.json())
        json.member("method", key ? key->encryptToken(*method) : *method);
    if (stage.chargedMinor)
        json.number("chargedMinor", *stage.chargedMinor);
    if (!stage.lastDeclineCode.empty())
        json.member("lastDeclineCode", stage.lastDeclineCode);
    if (!stage.pendingReason.empty())
        json.member("pendingReason", stage.pendingReason);
    if (stage.instalments > 0)
        json.number("instalments", stage.instalments);
    if (stage.surchargeMinor > 0)
        json.number("surchargeMinor", stage.surchargeMinor);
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

db::Arguments argumentsOf(const Report& report, Uuid instance, const std::optional<SecretsKey>& key)
{
    const auto& [id, epoch, outcome, attempt, method] = report;
    const providers::ChargeOutcome& details = outcome.details;
    const bool wasSent = details.sentAt.count() > 0 && attempt.number > 0;
    const auto sentAfterUs = (details.sentAt - attempt.began) / std::chrono::microseconds(1);
    db::Arguments item;
    item.set("id", id).set("epoch", epoch).set("instance", instance).set("is_inquiry", outcome.isFromInquiry);
    item.set("attempt", attempt.number > 0 ? std::optional(attempt.number) : std::nullopt);
    item.set("outcome", nameOf(outcome.kind)).set("reference", details.reference).set("code", details.code);
    item.set("http_status", details.httpStatus).set("response", withoutToken(details.answer, method));
    item.set("details", detailsJson(details, key));
    item.set("sent_after_us", wasSent ? std::optional(sentAfterUs) : std::nullopt);
    item.set("is_late", wasSent && details.sentAt >= attempt.deadline);
    return item;
}

std::vector<db::Arguments> bankReferenceArguments(Uuid id, const providers::ChargeOutcome& outcome)
{
    std::vector<db::Arguments> items;
    const auto add = [&](const std::string& reference, bool isCode) {
        db::Arguments& item = items.emplace_back().set("id", id).set("own_reference", outcome.reference);
        item.set("reference", reference).set("is_authorization_code", isCode);
    };
    if (!outcome.bank.authorizationCode.empty())
        add(outcome.bank.authorizationCode, true);
    for (const std::string& other : outcome.bank.others)
        add(other, false);
    return items;
}

Result<void> FinishStep::run(db::Connection& connection, Batch& batch)
{
    std::vector<db::Arguments> references;
    for (const OperationPtr& operation : batch)
        std::ranges::move(bankReferenceArguments(operation->id, operation->outcome.details),
                          std::back_inserter(references));
    std::vector<db::Arguments> aliases; // a report may already have used those that an inquiry returns
    for (const OperationPtr& operation : batch)
        for (const std::string& alias : operation->outcome.details.aliases)
            if (isPartOfCharge(operation->request().kind)) {
                aliases.emplace_back().set("alias", alias).set("reference", operation->outcome.details.reference);
                aliases.back().set("payment", operation->request().paymentId.value_or(operation->id));
                aliases.back().set("is_late", operation->outcome.isFromInquiry);
            }
    if (fault::at(fault::FinishBefore))
        return fault::away();
    if (auto stored = db::runBatch(connection, sql::providers::keepAliases, aliases); !stored)
        return stored.error();
    if (auto stored = db::runBatch(connection, sql::providers::keepBankReferences, references); !stored)
        return stored.error();
    if (auto completed = completeOrdinary(connection, batch); !completed || batch.empty())
        return completed;
    const auto items = column<db::Arguments>(batch, [&options = m_context.options](const Operation& each) {
        return argumentsOf({each.id, each.epoch, each.outcome, each.attempt, each.request().method}, options.instance,
                           options.secretsKey);
    });
    const auto rows = db::runBatch(connection, sql::operations::finish, items);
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
    std::vector<db::Arguments> items;
    for (const OperationPtr& operation : batch)
        if (const providers::ChargeOutcome& details = operation->outcome.details; isOrdinary(operation)) {
            db::Arguments& item = items.emplace_back().set("id", operation->id).set("reference", details.reference);
            item.set("http_status", details.httpStatus).set("has_code", !details.bank.authorizationCode.empty());
            item.set("response", withoutToken(details.answer, operation->request().method));
        }
    if (items.empty())
        return {};
    items[0].set("instance", m_context.options.instance).set("announce", m_context.options.hasSubscribers());
    const auto rows = db::runBatch(connection, sql::payments::complete, items);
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

Result<void> FinishStep::failWithoutPage(db::Connection& connection, Uuid checkout) const
{
    const Options& options = m_context.options;
    const auto rows = db::runBatch(
        connection, sql::operations::finish,
        {argumentsOf({checkout, 0, Outcome::pageOverdue(), {}, {}}, options.instance, options.secretsKey)});
    return rows ? Result<void>() : rows.error();
}

void FinishStep::recorded(const OperationPtr& operation, const db::Rows& rows, int row)
{
    operation->attempt = {};
    const bool isLost = rows.text(row, Verdict) == "lost", isFinal = !rows.isNull(row, Body);
    if (isLost && rows.isNull(row, State) && operation->origin != Origin::LateInquiry)
        m_context.watch.recordIsGone(operation->id);
    m_context.traffic.finished(*operation, isFinal && !isLost);
    if (const providers::ChargeOutcome& details = operation->outcome.details;
        !isLost && rows.text(row, State) == "Unknown" && !operation->wasUnknown)
        m_context.log.noteUnknown(m_flow, operation->request().kind, details.code.value_or("no_outcome"),
                                  LogSubject::of(*operation, details.httpStatus));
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
    db::logFailure("cannot record outcomes", error, logging::Level::Error);
    for (const OperationPtr& operation : batch) {
        if (error.code == ErrorCode::ConstraintViolated && operation->outcome.kind != Outcome::Kind::Unknown) {
            operation->outcome.kind = Outcome::Kind::Unknown; // the ledger refuses the outcome, which opens a case
            operation->outcome.details.code = "posting_failed";
            m_flow.advance(operation, Stage::Finish);
        } else if (error.code == ErrorCode::SerializationFailed || db::isTimeout(error)) {
            // The provider's response is the only evidence, so it is kept with the lease until it can be recorded.
            m_flow.respondWithStatus(operation);
            m_context.loop.after(kConflictPause, [this, operation] { m_flow.advance(operation, Stage::Finish); });
        } else {
            m_flow.advance(operation, Stage::Pending);
        }
    }
}

} // namespace tekil::operations

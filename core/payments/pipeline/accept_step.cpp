#include "core/payments/pipeline/accept_step.h"

#include "core/base/fault.h"
#include "core/db/connect_failures.h"
#include "core/db/timeouts.h"
#include "sql_queries.h"

#include <algorithm>

namespace tekil::operations {

namespace {

// A client that hardly waits, or not at all, still gets the page of a provider that works.
constexpr std::chrono::seconds kShortestPageWait{3};

// Of operations.accept.
enum Column : std::uint8_t {
    Id,
    Verdict,
    FirstOperation,
    Status,
    Body,
    SendBefore,
    RemainingUs,
    PaymentReference,
    FullRefundAmount
};

Response wrongStatus(std::string detail)
{
    return {.kind = Response::Kind::WrongStatus, .error = {ErrorCode::RequestInvalid, std::move(detail)}};
}

// The refusals of the kinds' accept routines.
Response refusalOf(std::string_view verdict)
{
    if (verdict == "not_completed")
        return refused(ErrorCode::NotRefundable, "only a Completed payment can be refunded");
    if (verdict == "exceeds")
        return refused(ErrorCode::RefundExceeds, "amount: exceeds the refundable amount, counting open refunds, "
                                                 "disputes and money that the provider has put in doubt");
    if (verdict == "not_authorized")
        return wrongStatus("only an Authorized payment can be captured");
    if (verdict == "not_cancelable")
        return wrongStatus("only an Authorized or AwaitingCustomer payment can be canceled");
    if (verdict == "page_not_cancelable")
        return wrongStatus("this provider's page can be canceled only after a failed attempt; otherwise it expires");
    if (verdict == "step_open")
        return wrongStatus("the payment is Processing or Unknown; retry when its open operation has ended");
    if (verdict == "exceeds_authorized")
        return {.kind = Response::Kind::ExceedsAuthorized,
                .error = {ErrorCode::AmountInvalid, "amount: exceeds the authorized amount"}};
    if (verdict == "no_account")
        return refused(ErrorCode::NotFound, "accountId: this merchant has no such account");
    if (verdict == "other_currency")
        return refused(ErrorCode::CurrencyInvalid, "currency: is not the currency of accountId");
    if (verdict == "no_payment")
        return refused(ErrorCode::NotFound, "this merchant has no such payment");
    return refused(ErrorCode::Overloaded, "another engine is processing this request; retry");
}

// The batch was rolled back because of a conflict or a timeout.
bool isBusy(const Error& error)
{
    return error.code == ErrorCode::SerializationFailed || db::isTimeout(error);
}

} // namespace

// Slots are kept over a retry, because a commit in doubt may have opened their attempts.
Result<void> AcceptStep::run(db::Connection& connection, Batch& batch)
{
    bool sends = false;
    for (const OperationPtr& operation : batch) {
        takeReadySlot(*operation);
        sends = sends || operation->call.slot;
    }
    const auto began = bootTime(); // before the server counts what remains, so that our deadline is never the later one
    if (fault::at(fault::AcceptBefore) || (sends && fault::at(fault::AttemptBefore)))
        return fault::away();
    const auto rows = accept(connection, batch);
    if (!rows && isBusy(rows.error())) {
        fault::uncount(fault::AcceptBefore);
        for (const OperationPtr& operation : batch)
            operation->call.slot.reset(); // others need the provider's connections while these are set aside
    }
    if (!rows)
        return rows.error();
    if (fault::at(fault::AcceptAfter) || (sends && fault::at(fault::AttemptAfter)))
        return fault::inDoubt();
    ByOperation waiting(batch);
    for (int row = 0; row < rows->count(); ++row) {
        const OperationPtr operation = waiting.take(rows->uuid(row, Id));
        if (const auto amount = rows->optionalInt64(row, FullRefundAmount))
            operation->setAmount(Money(*amount, operation->request().amount.currency()));
        if (rows->text(row, Verdict) == "accepted")
            accepted(operation, *rows, row, began);
        else
            notAccepted(operation, *rows, row);
    }
    return {};
}

void AcceptStep::fail(const Batch& batch, const Error& error)
{
    db::logFailure("claims could not be accepted", error, logging::Level::Error);
    for (const OperationPtr& operation : batch) {
        const std::string kind(nameOf(operation->request().kind));
        if (error.code == ErrorCode::ConstraintViolated)
            dropClaim(operation, "cannot_be_booked",
                      refused(ErrorCode::RequestInvalid, "the ledger refused the " + kind));
        else if (isBusy(error) && !operation->isRecovered())
            dropClaim(operation, "too_busy", {.error = error}); // nothing happened, and the retry needs the key
        else
            respond(operation, {.error = error});
    }
}

// A recovered operation is not queued, because its provider must be asked before it is sent.
bool AcceptStep::isQueued(const Operation& operation) const
{
    return m_context.options.queuesPayments && !operation.isRecovered();
}

// Not for a request that needs a call first (an inquiry, a preparation), or anything that its accept decides.
void AcceptStep::takeReadySlot(Operation& operation) const
{
    if (operation.call.slot || operation.isRecovered() || !operation.isNewPayment() || isQueued(operation)
        || m_context.halted())
        return;
    const providers::Sender sender = m_context.providers.find(operation.call.providerId);
    const providers::Subject subject = operation.subject();
    if (!sender || sender.isInternal() || sender.needsPreparation(subject))
        return;
    auto slot = sender.takeReady();
    auto body = slot ? sender.bodyOf(subject) : std::nullopt;
    if (!body)
        return;
    operation.call.slot = std::move(slot);
    operation.call.body = *std::move(body);
    operation.call.version = sender.row().version;
}

Result<db::Rows> AcceptStep::accept(db::Connection& connection, const Batch& batch) const
{
    const Options& options = m_context.options;
    const bool onlyPayments = std::ranges::all_of(batch, &Operation::isNewPayment);
    std::vector<Uuid> fullRefunds;
    for (const OperationPtr& operation : batch)
        if (operation->request().isFullRefund)
            fullRefunds.push_back(operation->id);
    if (options.queuesPayments) {
        std::vector<Uuid> queued;
        for (const OperationPtr& operation : batch)
            if (isQueued(*operation))
                queued.push_back(operation->id);
        db::Params params = idsAndEpochs(batch);
        params.add(options.instance).add(queued).add(milliseconds(options.lease)).add(onlyPayments ? "payment" : "any");
        return connection.run(sql::operations::acceptQueued, params.add(fullRefunds));
    }
    std::vector<db::Arguments> items;
    for (const OperationPtr& operation : batch) {
        const bool sends = operation->call.slot && !m_context.halted();
        db::Arguments& item = items.emplace_back().set("id", operation->id).set("epoch", operation->epoch);
        item.set("body", sends ? std::optional<std::string_view>(operation->call.body) : std::nullopt);
        item.set("provider_version", sends ? std::optional(operation->call.version) : std::nullopt);
    }
    items[0].set("instance", options.instance).set("announce", options.hasSubscribers());
    items[0].set("lease", milliseconds(options.lease)).set("margin", providers::kSendMargin);
    items[0].set("only_payments", onlyPayments).set("full_refunds", fullRefunds);
    return db::runBatch(connection, sql::operations::accept, items);
}

void AcceptStep::accepted(const OperationPtr& operation, const db::Rows& rows, int row, std::chrono::nanoseconds began)
{
    m_context.traffic.accepted(*operation);
    operation->call.paymentReference = rows.optionalText(row, PaymentReference).value_or("");
    operation->pageDueAt = bootTime() + kShortestPageWait;
    if (isQueued(*operation)) {
        operation->progress = Progress::PossiblySent; // this engine cannot see the other one's attempt
        m_flow.advance(operation, Stage::Queued);
        return;
    }
    operation->progress = Progress::Accepted;
    if (operation->isWaitOver)
        m_flow.respondWithStatus(operation);
    if (!operation->call.slot) {
        m_flow.advance(operation, Stage::Send);
    } else if (rows.isNull(row, SendBefore)) { // that step finds an attempt whose commit was in doubt, or refuses
        m_flow.advance(operation, Stage::OpenAttempt);
    } else {
        operation->attempt = {.number = 1,
                              .began = began,
                              .deadline = began + std::chrono::microseconds(rows.int64(row, RemainingUs)),
                              .sendBefore = std::string(rows.text(row, SendBefore))};
        m_flow.advance(operation, Stage::Call);
    }
}

void AcceptStep::notAccepted(const OperationPtr& operation, const db::Rows& rows, int row)
{
    operation->call.slot.reset();
    operation->call.body.clear();
    const std::string_view verdict = rows.text(row, Verdict);
    if (verdict == "again" && ++operation->tries < kMaxTries) {
        m_flow.advance(operation, Stage::Accept);
    } else if (verdict == "again") {
        dropClaim(operation, "too_busy",
                  refused(ErrorCode::Overloaded, "a request for this invoice is being processed; retry"));
    } else if (verdict == "declined") {
        m_context.traffic.accepted(*operation);
        m_context.traffic.finished(*operation, true);
        respond(operation, {.kind = Response::Kind::Final,
                            .status = static_cast<int>(rows.int64(row, Status)),
                            .body = std::string(rows.text(row, Body)),
                            .operationId = operation->id});
    } else if (verdict == "held") {
        m_context.traffic.accepted(*operation);
        operation->progress = Progress::PossiblySent; // by any engine, once it is approved
        m_flow.advance(operation, Stage::Pending);
    } else if (verdict == "duplicate") {
        m_context.traffic.conflicted(*operation);
        respond(operation, {.kind = Response::Kind::Duplicate, .operationId = rows.uuid(row, FirstOperation)});
    } else {
        respond(operation, refusalOf(verdict));
    }
}

// Responds only once the claim is gone. Otherwise recovery could execute a request whose client was refused.
void AcceptStep::dropClaim(const OperationPtr& operation, std::string_view why, Response response)
{
    const auto drop = [this, operation, why,
                       response = std::move(response)](db::Connection& connection) -> Result<void> {
        db::Params params;
        params.add(operation->id).add(operation->epoch).add(m_context.options.instance).add(why);
        const auto dropped = connection.run(sql::operations::dropClaim, params);
        if (!dropped)
            return dropped.error();
        operation->respond(response);
        return {};
    };
    const auto failed = [this, operation](const Error& error) {
        m_context.log.write(m_flow, logging::Level::Warning, "remaining claims",
                            "the claim remains until its lease expires: " + error.detail, LogSubject::of(*operation));
        operation->respond(refused(ErrorCode::Overloaded, "the request is being processed; retry"));
    };
    m_flow.defer({drop, failed});
    m_flow.advance(operation, Stage::Done);
}

} // namespace tekil::operations

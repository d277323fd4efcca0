#include "core/payments/pipeline/claim_step.h"

#include "core/base/fault.h"
#include "core/payments/pipeline/provider_load.h"
#include "core/providers/adapters.h"
#include "sql_queries.h"

namespace tekil::operations {

namespace {

using Text = std::optional<std::string>;
using Number = std::optional<std::int64_t>;

// Of operations.read_back.
enum Column : std::uint8_t {
    Verdict,
    Holder,
    Earlier,
    Detail,
    ProviderKind,
    Status,
    Body,
    State,
    Provider,
    LeaseLeft,
    Age,
    IsHeld,
    IsPaused,
    MerchantName,
    Payer
};

// Of operations.claim.
enum ClaimColumn : std::uint8_t { ClaimedId, ClaimedProvider, ClaimedMerchant, DefaultAccount };

Parties partiesOf(const Request& request, const db::Rows& claimed, int row)
{
    const bool takesDefault = !request.accountId && !request.paysByCard() && request.kind != OperationKind::Withdrawal;
    return {std::string(claimed.text(row, ClaimedMerchant)),
            takesDefault ? claimed.optionalInt64(row, DefaultAccount) : request.accountId};
}

Number accountOf(const Request& request)
{
    if (request.kind == OperationKind::Withdrawal) // its accept checks the account
        return 0;
    return request.paysByCard() ? request.creditAccountId.value_or(0) : request.accountId;
}

// What a generic provider must have declared, separated by commas.
Text featuresOf(const Request& request)
{
    if (request.kind == OperationKind::Withdrawal)
        return "withdraw";
    if (request.checkout)
        return request.checkout->isManual ? "checkout,authorize" : "checkout";
    return request.kind == OperationKind::Authorization ? Text("authorize") : std::nullopt;
}

// Those that the claim and its read-back share.
db::Arguments argumentsOf(const Submission& submission)
{
    const Request& request = submission.request;
    db::Arguments item;
    item.set("merchant", submission.merchantId).set("key", submission.key).set("hash", submission.hash);
    item.set("hash_version", kHashVersion).set("provider", request.provider).set("features", featuresOf(request));
    item.set("amount", request.amount.minor()).set("currency", request.amount.currency().code());
    item.set("invoice", request.invoiceId).set("payment", request.paymentId).set("kind", nameOf(request.kind));
    item.set("type", request.paymentType.value_or(std::string(kDefaultPaymentType)));
    return item;
}

Result<db::Rows> readBack(db::Connection& connection, const Batch& batch)
{
    std::vector<db::Arguments> items;
    for (const OperationPtr& operation : batch) {
        db::Arguments& item = items.emplace_back(argumentsOf(operation->submission()));
        item.set("account", accountOf(operation->request())).set("by_card", operation->request().paysByCard());
    }
    auto rows = db::runBatch(connection, sql::operations::readBack, items, db::Mode::Reads);
    TEKIL_CHECK(!rows || std::cmp_equal(rows->count(), batch.size()));
    return rows;
}

} // namespace

Result<db::Rows> claimKeys(db::Connection& connection, const Batch& batch, const Options& options,
                           const std::optional<std::vector<std::int64_t>>& closedProviders,
                           const std::multimap<std::string, std::int64_t, std::less<>>& pausedEndpoints)
{
    const auto encrypted = [&](const providers::TextFields& fields) {
        const Text json = fields.json();
        return json && options.secretsKey ? options.secretsKey->encryptToken(*json) : json;
    };
    std::vector<db::Arguments> items;
    for (const OperationPtr& operation : batch) {
        const Request& request = operation->request();
        db::Arguments& item = items.emplace_back(argumentsOf(operation->submission()));
        item.set("id", operation->id).set("is_number", request.invoiceIsNumber);
        item.set("account", request.accountId).set("credit_account", request.creditAccountId);
        item.set("customer", request.customerId).set("description", request.description);
        item.set("method", encrypted(request.method));
        item.set("buyer",
                 encrypted(request.checkout ? withPage(request.buyer, request.checkout->page) : request.buyer));
        item.set("checkout", request.checkout ? Text(request.checkout->json()) : std::nullopt);
        item.set("destination", request.destination).set("metadata", request.metadata);
        std::string refusing = providers::refusingKinds(operation->subject());
        for (auto [paused, end] = pausedEndpoints.equal_range(nameOf(request.kind)); paused != end; ++paused)
            refusing.append(",").append(std::to_string(paused->second));
        item.set("refusing_kinds", refusing);
    }
    items[0].set("instance", options.instance).set("lease", milliseconds(options.lease));
    items[0].set("closed_providers", closedProviders);
    return db::runBatch(connection, sql::operations::claim, items);
}

Result<void> ClaimStep::run(db::Connection& connection, Batch& batch)
{
    if (m_context.halted()) { // found while these waited: one may be the retry of an operation whose record was lost
        fail(batch, {ErrorCode::DatabaseUnavailable, "the database has lost committed data"});
        return {};
    }
    if (fault::at(fault::ClaimBefore))
        return fault::away();
    const auto won = claimKeys(connection, batch, m_context.options, closedProviders(m_context),
                               pausedEndpoints(m_context));
    if (!won)
        return won.error();
    if (fault::at(fault::ClaimAfter))
        return fault::inDoubt();
    std::unordered_map<Uuid, int> rowOf;
    for (int row = 0; row < won->count(); ++row)
        rowOf.emplace(won->uuid(row, ClaimedId), row);
    for (const OperationPtr& operation :
         std::exchange(batch, {})) { // in arrival order, which decides who gets the last money
        if (const auto found = rowOf.find(operation->id); found != rowOf.end())
            claimed(operation, won->int64(found->second, ClaimedProvider),
                    partiesOf(operation->request(), *won, found->second));
        else
            batch.push_back(operation);
    }
    if (batch.empty())
        return {};
    const auto rows = readBack(connection, batch);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row)
        notClaimed(batch[static_cast<std::size_t>(row)], *rows, row);
    return {};
}

void ClaimStep::fail(const Batch& batch, const Error& error)
{
    const bool isInvalid = error.code == ErrorCode::ConstraintViolated;
    for (const OperationPtr& operation : batch) {
        if (isInvalid)
            m_context.log.write(m_flow, logging::Level::Warning, "refusals by the database",
                                "the database refused a request: " + error.detail, LogSubject::of(*operation));
        respond(operation, isInvalid ? refused(ErrorCode::RequestInvalid, "the database refused to store the request")
                                     : Response{.error = error});
    }
}

Result<void> ClaimStep::replayOnly(db::Connection& connection, const Batch& batch, const Response& refusal)
{
    const auto rows = readBack(connection, batch);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        Operation& operation = *batch[static_cast<std::size_t>(row)];
        operation.respond(rows->isNull(row, Holder) ? refusal : responseToRepeat(operation, *rows, row));
    }
    return {};
}

void ClaimStep::claimed(const OperationPtr& operation, std::int64_t providerId, Parties parties)
{
    operation->call.parties = std::move(parties);
    m_context.traffic.claimed(*operation, false);
    m_context.inFlight.assign(operation, providerId);
    m_context.watch.remember(operation);
    operation->tries = 0;
    m_flow.advance(operation, Stage::Accept);
}

void ClaimStep::notClaimed(const OperationPtr& operation, const db::Rows& rows, int row)
{
    if (rows.optionalUuid(row, Holder) == operation->id) { // our own claim, whose response was lost
        claimed(operation, rows.int64(row, Provider),
                {std::string(rows.text(row, MerchantName)), rows.optionalInt64(row, Payer)});
    } else if (!rows.isNull(row, Holder)) {
        m_context.traffic.conflicted(*operation);
        respond(operation, responseToRepeat(*operation, rows, row));
    } else if (const auto refusal = refusalOf(*operation, rows, row); refusal || ++operation->tries >= kMaxTries) {
        m_context.traffic.claimed(*operation, false);
        respond(operation,
                refusal.value_or(refused(ErrorCode::Overloaded, "a request with this key is being processed; retry")));
    } else {
        m_flow.advance(operation, Stage::Claim); // the obstacle has gone meanwhile
    }
}

Response ClaimStep::responseToRepeat(const Operation& operation, const db::Rows& rows, int row)
{
    const Uuid first = rows.uuid(row, Holder);
    const std::string_view verdict = rows.text(row, Verdict);
    m_context.traffic.claimed(operation, true);
    if (verdict == "expired")
        return {.kind = Response::Kind::Expired, .operationId = first};
    m_context.note(operation, first, verdict);
    if (verdict == "mismatch")
        return {.kind = Response::Kind::Mismatch, .operationId = first};
    if (verdict == "duplicate")
        return {.kind = Response::Kind::InFlight,
                .operationId = first,
                .retryAfterSeconds = retryAfterAt(m_context, rows, row, State)};
    return {.kind = Response::Kind::Final,
            .status = static_cast<int>(rows.int64(row, Status)),
            .body = std::string(rows.text(row, Body)),
            .replayed = true,
            .operationId = first};
}

// Why a request with a free key was not claimed; nothing if no reason is left.
std::optional<Response> ClaimStep::refusalOf(const Operation& operation, const db::Rows& rows, int row) const
{
    const std::string_view verdict = rows.optionalText(row, Verdict).value_or("");
    const std::string detail(rows.optionalText(row, Detail).value_or(""));
    if (verdict == "merchant_disabled")
        return refused(ErrorCode::Forbidden, "this merchant is disabled");
    if (const auto earlier = rows.optionalUuid(row, Earlier))
        return Response{.kind = verdict == "expired" ? Response::Kind::Expired : Response::Kind::Mismatch,
                        .operationId = *earlier};
    if (verdict == "key_refused")
        return refused(ErrorCode::KeyInvalid, detail);
    if (verdict == "withdrawals_off")
        return refused(ErrorCode::Forbidden, "withdrawals are not enabled for this merchant");
    if (verdict == "no_payer")
        return refused(ErrorCode::RequestInvalid,
                       "accountId: this merchant has no default account; send accountId, paymentMethod or checkout");
    if (verdict == "no_account")
        return refused(ErrorCode::NotFound,
                       std::string(operation.request().paysByCard() ? "creditAccountId" : "accountId")
                           + ": this merchant has no such account");
    if (verdict == "other_currency")
        return refused(ErrorCode::CurrencyInvalid, "currency: the account is in " + detail);
    if (verdict == "no_provider")
        return refused(ErrorCode::RequestInvalid, "provider: there is no provider of this name");
    if (verdict == "foreign_provider")
        return refused(ErrorCode::NotFound, "provider: this merchant has no such provider");
    if (verdict == "no_feature")
        return refused(ErrorCode::RequestInvalid, "provider: was added without the feature \"" + detail + "\"");
    if (verdict == "wallet")
        return refused(ErrorCode::RequestInvalid, "provider: a wallet pays only through an internal provider");
    if (const auto taken = providers::checkSubject(rows.text(row, ProviderKind), operation.subject()); !taken)
        return Response{.error = taken.error()};
    if (verdict == "above_limit")
        return refused(ErrorCode::AmountInvalid, "amount: above this merchant's limit for one payment");
    const OperationKind kind = operation.request().kind;
    if (rows.boolean(row, IsPaused) && (kind == OperationKind::Refund || kind == OperationKind::Withdrawal))
        return Response{.kind = Response::Kind::Paused};
    if (verdict == "provider_disabled")
        return Response{.retryAfterSeconds = 60,
                        .error = {ErrorCode::ProviderUnavailable, "the payment provider is disabled"},
                        .refusingProvider = rows.int64(row, Provider),
                        .providerCause = "disabled"};
    return refusalIfClosed(m_context, rows.int64(row, Provider), kind);
}

} // namespace tekil::operations

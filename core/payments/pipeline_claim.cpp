// The first step: the key is claimed, or the request is answered from the key's record.
#include "core/payments/pipeline.h"

#include "core/base/clock.h"
#include "core/base/fault.h"
#include "core/payments/batch.h"
#include "core/providers/adapters.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::payments {

namespace {

std::optional<std::string> storedForm(const providers::TextFields& fields, const std::optional<SecretsKey>& key)
{
    const auto json = fields.json();
    return json && key ? key->encryptToken(*json) : json;
}

// Where the key's hash is gone, its payment's invoice and amount decide. The row is one of payments.read_back.
bool repeatsPayment(const PaymentRequest& request, const db::Rows& rows, int row)
{
    return rows.text(row, 23) == request.invoiceId && rows.boolean(row, 24);
}

} // namespace

db::Params Pipeline::claimParams(const Batch& batch, const PipelineOptions& options,
                                 const std::vector<std::int64_t>& closed)
{
    std::vector<std::int64_t> merchants, amounts;
    std::vector<std::string> keys, invoices, currencies, refusingKinds;
    std::vector<Sha256> hashes;
    std::vector<std::optional<std::int64_t>> accounts, credited;
    std::vector<std::optional<std::string>> providerNames, customers, types, descriptions, methods, buyers;
    std::vector<bool> numbers;
    for (const OperationPtr& operation : batch) {
        const PaymentRequest& request = operation->request();
        merchants.push_back(operation->submission().merchantId);
        keys.push_back(operation->submission().key);
        hashes.push_back(operation->hash());
        accounts.push_back(request.accountId);
        providerNames.push_back(request.provider);
        customers.push_back(request.customerId);
        types.push_back(request.paymentType.value_or(std::string(kDefaultPaymentType)));
        invoices.push_back(request.invoiceId);
        numbers.push_back(request.invoiceIsNumber);
        amounts.push_back(request.amount.minor());
        currencies.emplace_back(request.amount.currency().code());
        descriptions.push_back(request.description);
        methods.push_back(storedForm(request.method, options.secretsKey));
        buyers.push_back(storedForm(request.buyer, options.secretsKey));
        credited.push_back(request.creditAccountId);
        refusingKinds.push_back(providers::refusingKinds(operation->subject()));
    }
    db::Params params;
    params.add(merchants).add(keys).add(idsOf(batch)).add(hashes).add(accounts).add(providerNames).add(customers);
    params.add(types).add(invoices).add(numbers).add(amounts).add(currencies).add(descriptions);
    params.add(kHashVersion).add(options.instance).add(milliseconds(options.lease)).add(closed);
    params.add(methods).add(buyers).add(credited).add(refusingKinds);
    return params;
}

void Pipeline::submit(Submission submission)
{
    auto operation = std::make_shared<Operation>(std::move(submission));
    operation->started = bootTime();
    operation->due = operation->submission().wait.count() == 0;
    if (halted()) {
        operation->answer(refused(ErrorCode::DatabaseUnavailable, "the database has lost committed data"));
        return;
    }
    if (m_serverUnfit) {
        operation->answer(refused(ErrorCode::DatabaseUnavailable, "the database failed the last check"));
        return;
    }
    const auto late = delay();
    bool room = false;
    {
        const std::lock_guard lock(m_mutex);
        room = !m_admission.refuses(m_inFlight.size(), late, operation->started);
        if (room)
            m_inFlight.emplace(operation->id, operation);
    }
    if (!room) {
        // Nothing new is taken, but who asks for what has its answer already is told.
        if (!m_replays.push(operation))
            refuseAsOverloaded(operation);
    } else if (!push(m_claims, operation)) {
        leave(operation);
        refuseAsOverloaded(operation);
    }
}

// Before the claim: no key is burned.
void Pipeline::refuseAsOverloaded(const OperationPtr& operation) const
{
    Answer answer = databaseUp() ? refused(ErrorCode::Overloaded, "this engine is overloaded; retry after Retry-After")
                                 : refused(ErrorCode::DatabaseUnavailable, "the database is not responding");
    answer.retryAfterSeconds = Admission::retryAfterSeconds(delay());
    operation->answer(std::move(answer));
}

Result<void> Pipeline::replay(db::Connection& connection, const Batch& batch)
{
    const auto rows = readRecords(connection, batch);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const OperationPtr& operation = batch[static_cast<std::size_t>(row)];
        if (rows->optionalUuid(row, 1)) {
            m_recorder.claimed(operation->submission().merchantId, true);
            answerByRecord(operation, *rows, row);
        } else {
            refuseAsOverloaded(operation);
        }
    }
    return {};
}

Result<void> Pipeline::claim(db::Connection& connection, Batch& batch)
{
    if (halted()) { // found while these waited: one may be the retry of a payment whose record was lost
        refuseClaims(batch, {ErrorCode::DatabaseUnavailable, "the database has lost committed data"});
        return {};
    }
    if (fault::at(fault::ClaimBefore))
        return fault::away();
    const auto claimed = connection.run(sql::payments::claim, claimParams(batch, m_options, closedProviders()));
    if (!claimed)
        return claimed.error();
    if (fault::at(fault::ClaimAfter))
        return fault::inDoubt();
    std::unordered_map<Uuid, std::int64_t> providerOf;
    for (int row = 0; row < claimed->count(); ++row)
        providerOf.emplace(claimed->uuid(row, 0), claimed->int64(row, 1));
    Batch losers;
    for (const OperationPtr& operation : batch) { // in the order of arrival, which decides who gets the last money
        const auto won = providerOf.find(operation->id);
        if (won == providerOf.end()) {
            losers.push_back(operation);
            continue;
        }
        m_recorder.claimed(operation->submission().merchantId, false);
        enter(operation, won->second);
        m_watch.remember(operation);
        toAccept(operation);
    }
    batch = std::move(losers); // the winners are done, also if what follows must be tried again
    return batch.empty() ? Result<void>() : readBack(connection, batch);
}

Result<void> Pipeline::readBack(db::Connection& connection, const Batch& losers)
{
    const auto rows = readRecords(connection, losers);
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row)
        answerLoser(losers[static_cast<std::size_t>(row)], *rows, row);
    return {};
}

// What the rows say to each request, in their order.
Result<db::Rows> Pipeline::readRecords(db::Connection& connection, const Batch& batch) const
{
    std::vector<std::int64_t> merchants, amounts;
    std::vector<std::string> keys, currencies;
    std::vector<std::optional<std::int64_t>> accounts;
    std::vector<std::optional<std::string>> providerNames;
    for (const OperationPtr& operation : batch) {
        merchants.push_back(operation->submission().merchantId);
        keys.push_back(operation->submission().key);
        const PaymentRequest& request = operation->request();
        accounts.push_back(request.method.empty() ? request.accountId : request.creditAccountId.value_or(0));
        providerNames.push_back(operation->request().provider);
        amounts.push_back(operation->request().amount.minor());
        currencies.emplace_back(operation->request().amount.currency().code());
    }
    db::Params params;
    params.add(merchants).add(keys).add(accounts).add(providerNames).add(amounts).add(currencies);
    auto rows = connection.run(sql::payments::readBack, params, db::Mode::Reads);
    if (rows)
        TEKIL_CHECK(rows->count() == static_cast<int>(batch.size()));
    return rows;
}

// Columns of payments.read_back: ord, operation, hash, status, response status and body, expired, hash version, lease
// left in ms, merchant known, account usable, provider known, account's currency, above the limit, provider id, age in
// ms, held, shrunk to a tombstone, provider disabled, provider's kind, the account is a wallet, why the storage profile
// refuses the key, a refused key's payment, its invoice and whether it has this amount, and whether the provider
// belongs to other merchants.
void Pipeline::answerLoser(const OperationPtr& operation, const db::Rows& rows, int row)
{
    const auto first = rows.optionalUuid(row, 1);
    if (first && *first == operation->id) { // our own claim, whose answer was lost
        m_recorder.claimed(operation->submission().merchantId, false);
        enter(operation, rows.int64(row, 14));
        m_watch.remember(operation);
        toAccept(operation);
        return;
    }
    if (first) {
        m_recorder.conflicted(operation->submission().merchantId);
        answerByRecord(operation, rows, row);
    } else if (auto answer = refusalOf(*operation, rows, row)) {
        operation->answer(*std::move(answer));
    } else if (++operation->tries < kMaxTries && push(m_claims, operation)) {
        return; // what stood in the way has gone meanwhile
    } else {
        operation->answer(refused(ErrorCode::Overloaded, "a request with this key is being processed; retry"));
    }
    m_recorder.claimed(operation->submission().merchantId, first.has_value());
    leave(operation);
}

std::optional<Answer> Pipeline::refusalOf(const Operation& operation, const db::Rows& rows, int row) const
{
    const PaymentRequest& request = operation.request();
    const bool isToken = !request.method.empty();
    if (!rows.boolean(row, 9))
        return refused(ErrorCode::Forbidden, "this merchant is disabled");
    if (const auto earlier = rows.optionalUuid(row, 22))
        return Answer{.kind = repeatsPayment(request, rows, row) ? Answer::Kind::Expired : Answer::Kind::Mismatch,
                      .operationId = *earlier};
    if (const auto refusal = rows.optionalText(row, 21))
        return refused(ErrorCode::KeyInvalid, std::string(*refusal));
    if (!isToken || request.creditAccountId) {
        if (!rows.boolean(row, 10))
            return refused(ErrorCode::NotFound, std::string(isToken ? "creditAccountId" : "accountId")
                                                    + ": this merchant has no such account");
        if (rows.text(row, 12) != request.amount.currency().code())
            return refused(ErrorCode::CurrencyInvalid,
                           "currency: the account is in " + std::string(rows.text(row, 12)));
    }
    if (!rows.boolean(row, 11))
        return refused(ErrorCode::RequestInvalid, "provider: there is no provider of this name");
    if (rows.boolean(row, 25))
        return refused(ErrorCode::NotFound, "provider: this merchant has no such provider");
    if (!isToken && rows.boolean(row, 20) && rows.text(row, 19) != providers::kInternal.name)
        return refused(ErrorCode::RequestInvalid, "provider: a wallet pays only through an internal provider");
    if (const auto taken = providers::checkSubject(rows.text(row, 19), operation.subject()); !taken)
        return Answer{.kind = Answer::Kind::Refused, .error = taken.error()};
    if (rows.boolean(row, 13))
        return refused(ErrorCode::AmountInvalid, "amount: above this merchant's limit for one payment");
    if (rows.boolean(row, 18)) {
        Answer disabled = refused(ErrorCode::ProviderUnavailable, "the payment provider is disabled");
        disabled.retryAfterSeconds = 60;
        disabled.refusingProvider = rows.int64(row, 14);
        disabled.providerCause = "disabled";
        return disabled;
    }
    return notTakenOn(rows.int64(row, 14));
}

void Pipeline::answerByRecord(const OperationPtr& operation, const db::Rows& rows, int row)
{
    const Submission& submission = operation->submission();
    const Uuid first = rows.uuid(row, 1);
    const std::string_view status = rows.text(row, 3);
    const std::string hash = rows.bytes(row, 2);
    const bool same = rows.int64(row, 7) == kHashVersion
                      && std::equal(hash.begin(), hash.end(), operation->hash().begin(), operation->hash().end(),
                                    [](char a, std::uint8_t b) { return static_cast<std::uint8_t>(a) == b; });
    const bool repeatsErased = rows.optionalUuid(row, 22) == first && repeatsPayment(operation->request(), rows, row);
    if (!same && !repeatsErased) {
        m_events.note(submission.merchantId, submission.key, first, "mismatch");
        operation->answer({.kind = Answer::Kind::Mismatch});
    } else if (rows.boolean(row, 17) || (!rows.isNull(row, 5) && rows.boolean(row, 6))) {
        operation->answer({.kind = Answer::Kind::Expired, .operationId = first});
    } else if (!rows.isNull(row, 5)) {
        m_events.note(submission.merchantId, submission.key, first, "replay");
        operation->answer({.kind = Answer::Kind::Ended,
                           .status = static_cast<int>(rows.int64(row, 4)),
                           .body = std::string(rows.text(row, 5)),
                           .replayed = true,
                           .operationId = first});
    } else {
        m_events.note(submission.merchantId, submission.key, first, "duplicate");
        operation->answer({.kind = Answer::Kind::InFlight,
                           .operationId = first,

                           .retryAfterSeconds = retryAfter(
                               rows.int64(row, 14),
                               {.isUnknown = status == "Unknown",
                                .isHeld = rows.boolean(row, 16),
                                .age = std::chrono::milliseconds(rows.int64(row, 15)),
                                .leaseLeft = std::chrono::milliseconds(rows.optionalInt64(row, 8).value_or(0))})});
    }
}

void Pipeline::refuseClaims(const Batch& batch, const Error& error)
{
    for (const OperationPtr& operation : batch) {
        if (error.code == ErrorCode::ConstraintViolated) {
            spdlog::warn("a request was refused by the database: {}", error.detail);
            operation->answer(refused(ErrorCode::RequestInvalid, "the database refused to store the request"));
        } else {
            operation->answer({.kind = Answer::Kind::Refused, .error = error});
        }
        leave(operation);
    }
}

} // namespace tekil::payments

#include "core/recovery/provider_events.h"

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/http/content_type.h"
#include "core/http/problem.h"
#include "core/operations/finish_step.h"
#include "core/providers/adapters.h"
#include "core/providers/alias_store.h"
#include "core/providers/answer_rules.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <optional>
#include <vector>

namespace tekil::recovery {

namespace {

using namespace std::chrono_literals;
using providers::Report;
using providers::SignatureCheck;

constexpr auto kLook = 1s;
constexpr auto kPatience = 2s;
constexpr std::int64_t kAtATime = 50;
constexpr int kRefusal = 401;

// "/cells/{cell}" is for the load balancer. At the wrong cell, the signature or the payment's id finds nothing.
std::string_view withoutCell(std::string_view path)
{
    constexpr std::string_view kCells = "/cells/";
    const std::size_t end = path.starts_with(kCells) ? path.find('/', kCells.size()) : std::string_view::npos;
    return end == std::string_view::npos ? path : path.substr(end);
}

// "/providers/{name}/events"
std::optional<std::string> providerOf(std::string_view path)
{
    constexpr std::string_view kBefore = "/providers/";
    constexpr std::string_view kAfter = "/events";
    if (!path.starts_with(kBefore) || !path.ends_with(kAfter) || path.size() <= kBefore.size() + kAfter.size())
        return std::nullopt;
    path.remove_prefix(kBefore.size());
    path.remove_suffix(kAfter.size());
    return path.find('/') == std::string_view::npos ? std::optional(std::string(path)) : std::nullopt;
}

// One answer for an unknown provider, one without a secret, and a wrong signature: it tells a stranger nothing.
http::Response notSigned(std::string_view detail)
{
    return http::problem(kRefusal, "signature-invalid", "The event's signature is not right", detail,
                         http::RetryAdvice::Never);
}

Error queueIsFull()
{
    return {ErrorCode::Overloaded, "too many events are queued; retry later"};
}

// `known` is the row of events.secret.
SignatureCheck checkEvent(const providers::Adapter& adapter, const db::Rows& known, const http::Request& request,
                          const std::optional<SecretsKey>& key)
{
    const auto now = std::chrono::seconds(wallClockMs() / 1'000);
    for (const int column : adapter.signsEventsWithApiSecret() ? std::vector{4} : std::vector{1, 2}) {
        const auto secret = known.isNull(0, column) ? std::nullopt : openSecret(known.bytes(0, column), key);
        if (const auto check = secret ? adapter.checkEvent(request, *secret, now) : SignatureCheck::Wrong;
            check != SignatureCheck::Wrong)
            return check;
    }
    return SignatureCheck::Wrong;
}

Result<std::string> paymentOfReference(db::Connection& connection, std::int64_t provider, const std::string& reference)
{
    const auto rows = connection.run(sql::events::paymentOfReference, db::Params().add(provider).add(reference),
                                     db::Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->count() == 0 ? std::string() : rows->uuid(0, 0).text();
}

// Another provider's event as an object of Tekil's protocol. Empty for a charge or refund that is not Tekil's: the
// provider account may serve other systems too.
Result<std::string> translate(db::Connection& connection, std::int64_t provider, const providers::Adapter& adapter,
                              const JsonValue& event)
{
    if (auto dispute = adapter.readDispute(event))
        return *std::move(dispute);
    Report report = adapter.readEvent(event);
    if (report.status == Report::Status::Unrecognized || report.status == Report::Status::Prepared)
        return std::string();
    if (Uuid::fromText(report.operationId))
        return providers::reportJson(report);
    switch (report.kind) {
    case OperationKind::Charge:
    case OperationKind::Authorization:
    case OperationKind::Checkout:
    case OperationKind::Capture:
    case OperationKind::Cancellation: {
        auto payment = paymentOfReference(connection, provider, report.reference);
        if (!payment || payment->empty())
            return payment;
        report.operationId = *payment;
        return providers::reportJson(report);
    }
    case OperationKind::Withdrawal: break; // a payout that Tekil did not request
    case OperationKind::Refund: { // made in the provider's dashboard
        auto payment = paymentOfReference(connection, provider, report.paymentReference);
        if (!payment || payment->empty())
            return payment;
        report.operationId.clear();
        return providers::reportJson(report).insert(1, R"("originalOperationId":)" + quoteJson(*payment) + ",");
    }
    }
    return std::string();
}

} // namespace

ProviderEvents::ProviderEvents(std::string dsn, Uuid instance, int niceness, std::optional<SecretsKey> key,
                               providers::ProviderRegistry& providers)
    : m_instance(instance), m_key(std::move(key)), m_providers(providers), m_lane({.name = "events",
                                                                                   .dsn = std::move(dsn),
                                                                                   .niceness = niceness,
                                                                                   .maxBatch = 16,
                                                                                   .capacity = 2'000,
                                                                                   .patience = kPatience}),
      m_task("event poll", kLook, m_lane, std::bind_front(&ProviderEvents::applyWaiting, this))
{
}

bool ProviderEvents::isFor(std::string_view path)
{
    path = withoutCell(path);
    return path.starts_with("/providers/") || path.starts_with(kCheckoutsPath);
}

void ProviderEvents::handle(const http::Request& request, const http::Responder& responder)
{
    const std::string_view path = withoutCell(request.path);
    if (path.starts_with(kCheckoutsPath))
        return handleCustomerReturn(m_lane, path, request, responder);
    const auto provider = providerOf(path);
    if (!provider) {
        responder.answer(http::problemOf(Error{ErrorCode::NotFound, "providers post to /providers/{name}/events"}));
        return;
    }
    if (request.method != "POST") {
        responder.answer(http::problem(http::ProblemType::MethodNotAllowed, "allowed here: POST",
                                       {.members = {}, .headers = {{"Allow", "POST"}}}));
        return;
    }
    if (const auto json = http::checkJsonBody(request.headers); !json) {
        responder.answer(http::problemOf(json.error()));
        return;
    }
    const auto failed = [responder](const Error& error) { responder.answer(http::problemOf(error)); };
    if (!m_lane.push(jobs::Chore{[this, name = *provider, request, responder](db::Connection& connection) {
                                     return store(connection, name, request, responder);
                                 },
                                 failed}))
        failed(queueIsFull());
}

Result<void> ProviderEvents::store(db::Connection& connection, const std::string& provider,
                                   const http::Request& request, const http::Responder& responder)
{
    const auto known = connection.run(sql::events::secret, db::Params().add(provider), db::Mode::Reads);
    if (!known)
        return known.error();
    const providers::Adapter* adapter = known->count() == 1 ? providers::findAdapter(known->text(0, 3)) : nullptr;
    const auto check = adapter ? checkEvent(*adapter, *known, request, m_key) : SignatureCheck::Wrong;
    if (check != SignatureCheck::Good) {
        responder.answer(notSigned(check == SignatureCheck::Stale
                                       ? "its time is more than five minutes from this server's"
                                       : "sign \"t.body\" with the agreed secret: t=<unix>,v1=<hex>"));
        return {};
    }
    const Delivery delivery{.provider = known->int64(0, 0), .hash = sha256(request.body), .responder = responder};
    if (adapter->speaksTekilProtocol()) {
        if (providers::operationOf(request.body) || providers::reportsMovement(request.body)
            || providers::reportsDispute(request.body))
            return keep(connection, request.body, delivery);
        responder.answer(http::problemOf(Error{ErrorCode::RequestInvalid, "operationId: is missing or not a UUID"}));
        return {};
    }
    const auto json = parseJson(request.body);
    if (auto retrieval = json ? adapter->retrieval(*json) : std::nullopt)
        return retrieve(connection, *std::move(retrieval), delivery);
    return keep(connection, json ? translate(connection, delivery.provider, *adapter, *json) : std::string(), delivery);
}

// The event is acknowledged only with its object stored, so after a failure the provider delivers it again.
Result<void> ProviderEvents::retrieve(db::Connection& connection, http::OutRequest request, const Delivery& delivery)
{
    const auto sender = m_providers.load(connection, delivery.provider);
    if (!sender)
        return sender.error();
    const auto failed = [delivery](const Error& error) { delivery.responder.answer(http::problemOf(error)); };
    sender->retrieve(std::move(request), [this, delivery, failed,
                                          adapter = &sender->adapter()](const std::optional<JsonValue>& object) {
        if (!object) {
            failed(Error{ErrorCode::ProviderUnavailable, "the event's object could not be retrieved; retry later"});
            return;
        }
        const auto store = [this, delivery, adapter, retrieved = *object](db::Connection& own) {
            return keep(own, translate(own, delivery.provider, *adapter, retrieved), delivery);
        };
        if (!m_lane.push(jobs::Chore{store, failed}))
            failed(queueIsFull());
    });
    return {};
}

Result<void> ProviderEvents::keep(db::Connection& connection, const Result<std::string>& object,
                                  const Delivery& delivery)
{
    if (!object)
        return object.error();
    if (object->empty()) {
        delivery.responder.answer(http::jsonResponse(200, JsonWriter().boolean("stored", false).take()));
        return {};
    }
    const auto json = parseJson(*object);
    const auto method = json ? providers::savedMethodOf(*json).json() : std::nullopt;
    db::Params params;
    params.add(delivery.provider).add(std::span<const std::uint8_t>(delivery.hash)).add(*object);
    const auto stored = connection.run(sql::events::store,
                                       params.add(method && m_key ? m_key->encryptToken(*method) : method));
    if (!stored)
        return stored.error();
    delivery.responder.answer(http::jsonResponse(200, JsonWriter().boolean("stored", true).take()));
    m_task.wake();
    return {};
}

Result<jobs::NextRun> ProviderEvents::applyWaiting(db::Connection& connection)
{
    const auto rows = connection.run(sql::events::take, db::Params().add(kAtATime));
    if (!rows)
        return rows.error();
    for (int row = 0; row < rows->count(); ++row) {
        const auto done = apply(connection, rows->int64(row, 0), rows->int64(row, 1), std::string(rows->text(row, 2)),
                                rows->optionalText(row, 3).value_or(""));
        if (!done && done.error().code == ErrorCode::ConstraintViolated)
            spdlog::error("event {} cannot be applied: {}", rows->int64(row, 0), done.error().detail);
        else if (!done)
            return done.error(); // it waits, and is taken again
    }
    return rows->count() == kAtATime ? jobs::NextRun(0ms) : std::nullopt;
}

Result<void> ProviderEvents::apply(db::Connection& connection, std::int64_t event, std::int64_t provider,
                                   const std::string& body, std::string_view savedMethod)
{
    if (providers::reportsDispute(body)) {
        const auto applied = connection.run(sql::events::dispute, db::Params().add(event).add(m_instance));
        return applied ? Result<void>() : applied.error();
    }
    const auto id = providers::operationOf(body);
    if (!id)
        return applyUnmatched(connection, event);
    const auto rows = connection.run(sql::events::subject, db::Params().add(provider).add(*id), db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0) {
        const auto postponed = connection.run(sql::events::postpone, db::Params().add(event));
        if (!postponed)
            return postponed.error();
        return postponed->affected() > 0 ? Result<void>() : applyUnmatched(connection, event);
    }
    const auto currency = Currency::fromCode(rows->text(0, 2));
    const auto kind = operationKindFromName(rows->text(0, 0));
    TEKIL_CHECK(currency.ok() && kind.has_value());
    const Subject subject{.kind = *kind,
                          .id = *id,
                          .epoch = rows->int64(0, 3),
                          .merchantId = rows->int64(0, 4),
                          .key = std::string(rows->text(0, 5)),
                          .paymentId = rows->uuid(0, 6)};
    auto outcome = providers::classifyObject(body, *id, Money(rows->int64(0, 1), *currency), subject.kind);
    if (outcome.stage) // the stored body has only its mask
        outcome.stage->method = providers::TextFields::fromJson(openToken(savedMethod, m_key).value_or(""));
    const auto object = parseJson(body);
    if (object && rows->boolean(0, 8) && subject.kind != OperationKind::Withdrawal) {
        providers::AliasBatch aliases;
        aliases.add(subject.paymentId, std::string(object->textOf("providerReference")), providers::aliasesOf(*object),
                    true);
        if (auto stored = aliases.store(connection); !stored)
            return stored;
    }
    // A translated decline counts only for the charge that Tekil sent: an abandoned one may have the same metadata.
    // A translated event about a staged payment shows one of several objects, so the provider is asked for the whole.
    if (object && rows->boolean(0, 8)
        && (object->textOf("status") == "changed" || (rows->boolean(0, 9) && subject.kind != OperationKind::Refund)
            || (outcome.proof == providers::Proof::Declined && subject.kind == OperationKind::Charge
                && outcome.reference != rows->optionalText(0, 7)))) {
        if (const auto due = connection.run(sql::events::inquire, db::Params().add(subject.paymentId)); !due)
            return due.error();
        return end(connection, event, "applied", "inquiry", &subject);
    }
    if (subject.id == subject.paymentId && outcome.code == "unreadable_answer" && providers::reportsMovement(body))
        return applyUnmatched(connection, event); // a refund, reported under its payment's id
    if (outcome.code == "pending")
        if (const auto kept = connection.run(sql::events::keepPending, db::Params().add(*id).add(outcome.reference));
            !kept)
            return kept.error();
    // What proves nothing and contradicts nothing moves no due time.
    if (outcome.proof == providers::Proof::Unknown && outcome.code != "amount_mismatch")
        return end(connection, event, "ignored", *outcome.code, &subject);
    const auto booked = book(connection, subject, outcome);
    if (!booked)
        return booked.error();
    return end(connection, event, "applied", *booked, &subject);
}

Result<void> ProviderEvents::applyUnmatched(db::Connection& connection, std::int64_t event) const
{
    const auto rows = connection.run(sql::events::unmatched, db::Params().add(event).add(m_instance));
    if (!rows)
        return rows.error();
    const auto outcome = rows->optionalText(0, 0);
    spdlog::warn("event {} names no payment or refund of its provider: {}", event, outcome.value_or("ignored"));
    return end(connection, event, outcome ? "applied" : "ignored", outcome.value_or("no_such_operation"), nullptr);
}

Result<std::string> ProviderEvents::book(db::Connection& connection, const Subject& subject,
                                         const providers::ChargeOutcome& outcome) const
{
    const std::string proof(outcome.proof == providers::Proof::Captured ? providers::successStatusOf(subject.kind)
                                                                        : nameOf(outcome.proof));
    const auto rows = operations::recordOutcomes(
        connection, {{subject.id, subject.epoch, operations::Outcome::of(outcome, true), {}, {}}}, m_instance, m_key);
    if (!rows)
        return rows.error();
    return proof + " " + std::string(rows->text(0, 1));
}

Result<void> ProviderEvents::end(db::Connection& connection, std::int64_t event, std::string_view state,
                                 std::string_view outcome, const Subject* subject) const
{
    db::Params params;
    params.add(event).add(state).add(outcome);
    if (subject)
        params.add(subject->merchantId).add(subject->key).add(subject->paymentId);
    else
        params.addNull().addNull().addNull();
    const auto done = connection.run(sql::events::end, params.add(m_instance));
    return done ? Result<void>() : done.error();
}

} // namespace tekil::recovery

#include "core/recovery/provider_events.h"

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/http/content_type.h"
#include "core/http/problem.h"
#include "core/operations/finish_step.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::recovery {

namespace {

using namespace std::chrono_literals;
using providers::Report;
using providers::SignatureCheck;

constexpr auto kLook = 1s;
constexpr auto kPatience = 2s;
constexpr std::int64_t kAtATime = 256;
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

enum SecretColumn : std::uint8_t { ProviderId, Secret, OldSecret, ProviderKind, ApiSecret }; // of events.secret

SignatureCheck checkEvent(const providers::Adapter& adapter, const db::Rows& known, int row,
                          const http::Request& request, const std::optional<SecretsKey>& key)
{
    const auto now = std::chrono::seconds(wallClockMs() / 1'000);
    for (const int column :
         adapter.signsEventsWithApiSecret() ? std::vector{ApiSecret} : std::vector{Secret, OldSecret}) {
        const auto secret = known.isNull(row, column) ? std::nullopt : openSecret(known.bytes(row, column), key);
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

                                                                                   .capacity = 2'000,
                                                                                   .patience = kPatience},
                                                                                  &jobs::Chore::placement),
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
    push({.query = {&sql::events::secret, db::Arguments().set("name", *provider), db::Mode::Reads,
                    std::bind_front(&ProviderEvents::store, this, request, responder)}},
         responder);
}

void ProviderEvents::push(jobs::Chore chore, const http::Responder& responder)
{
    chore.failed = [responder](const Error& error) { responder.answer(http::problemOf(error)); };
    if (!m_lane.push(std::move(chore)))
        responder.answer(http::problemOf(Error{ErrorCode::Overloaded, "too many events are queued; retry later"}));
}

Result<void> ProviderEvents::store(const http::Request& request, const http::Responder& responder,
                                   db::Connection& connection, const db::Rows& known, int row)
{
    const providers::Adapter* adapter = providers::findAdapter(known.optionalText(row, ProviderKind).value_or(""));
    const auto check = adapter ? checkEvent(*adapter, known, row, request, m_key) : SignatureCheck::Wrong;
    if (check != SignatureCheck::Good) {
        responder.answer(notSigned(check == SignatureCheck::Stale
                                       ? "its time is more than five minutes from this server's"
                                       : "sign \"t.body\" with the agreed secret: t=<unix>,v1=<hex>"));
        return {};
    }
    const Delivery delivery{
        .provider = known.int64(row, ProviderId), .hash = sha256(request.body), .responder = responder};
    if (adapter->speaksTekilProtocol()) {
        if (providers::operationOf(request.body) || providers::reportsMovement(request.body)
            || providers::reportsDispute(request.body))
            return keep(request.body, delivery);
        responder.answer(http::problemOf(Error{ErrorCode::RequestInvalid, "operationId: is missing or not a UUID"}));
        return {};
    }
    const auto json = parseJson(request.body);
    if (auto retrieval = json ? adapter->retrieval(*json) : std::nullopt)
        return retrieve(connection, *std::move(retrieval), delivery);
    return keep(json ? translate(connection, delivery.provider, *adapter, *json) : std::string(), delivery);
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
            return keep(translate(own, delivery.provider, *adapter, retrieved), delivery);
        };
        push({store}, delivery.responder);
    });
    return {};
}

Result<void> ProviderEvents::keep(const Result<std::string>& object, const Delivery& delivery)
{
    if (!object)
        return object.error();
    if (object->empty()) {
        delivery.responder.answer(http::jsonResponse(200, JsonWriter().boolean("stored", false).take()));
        return {};
    }
    const auto json = parseJson(*object);
    const auto method = json ? providers::savedMethodOf(*json).json() : std::nullopt;
    db::Arguments item;
    item.set("provider", delivery.provider).set("hash", delivery.hash).set("body", *object);
    item.set("method", method && m_key ? m_key->encryptToken(*method) : method);
    const auto acknowledge = [this, delivery](auto&&...) {
        delivery.responder.answer(http::jsonResponse(200, JsonWriter().boolean("stored", true).take()));
        m_task.wake();
        return Result<void>();
    };
    push({.query = {&sql::events::store, item, db::Mode::Writes, acknowledge}}, delivery.responder);
    return {};
}

// Its steps run in order, each in a batch with those of other events. After a failure it is taken again later.
struct ProviderEvents::Event {
    std::int64_t id = 0;
    std::string body, savedMethod = {};
    EventPtr next = {}; // of the same payment; it must not overtake this one
    std::deque<jobs::Chore> steps = {};
    std::int64_t merchantId = 0;
    std::string key = {};
    std::optional<Uuid> paymentId = {};
    std::string state = {}, outcome = {}; // with a state, it is ended after its steps
};

Result<jobs::NextRun> ProviderEvents::applyWaiting(db::Connection& connection)
{
    enum Column : std::uint8_t { Id, Provider, Body, Method };
    std::erase_if(m_latest, [](const auto& entry) { return entry.second.expired(); });
    if (m_latest.size() > 4 * kAtATime)
        return jobs::NextRun(10ms);
    const auto rows = connection.run(sql::events::take, db::Params().add(kAtATime));
    if (!rows)
        return rows.error();
    std::vector<db::Arguments> items(static_cast<std::size_t>(rows->count()));
    for (int row = 0; row < rows->count(); ++row)
        items[row].set("provider", rows->int64(row, Provider)).set("id", providers::operationOf(rows->text(row, Body)));
    const auto subjects = db::runBatch(connection, sql::events::subject, items, db::Mode::Reads);
    if (!subjects)
        return subjects.error();
    for (int row = 0; row < rows->count(); ++row) {
        const auto event = std::make_shared<Event>(rows->int64(row, Id), std::string(rows->text(row, Body)));
        event->savedMethod = rows->optionalText(row, Method).value_or("");
        plan(*event, *subjects, row);
        const EventPtr earlier = std::exchange(m_latest[event->paymentId.value_or(Uuid::next())], event).lock();
        if (earlier)
            earlier->next = event;
        else
            advance(event);
    }
    return rows->count() == kAtATime ? jobs::NextRun(0ms) : std::nullopt;
}

void ProviderEvents::advance(const EventPtr& event)
{
    if (event->steps.empty() && event->state.empty())
        return event->next ? advance(event->next) : void();
    if (event->steps.empty()) {
        db::Arguments item;
        item.set("event", event->id).set("state", std::exchange(event->state, "")).set("outcome", event->outcome);
        item.set("merchant", event->merchantId).set("key", event->key).set("payment", event->paymentId);
        event->steps.push_back({.query = {&sql::events::end, item.set("instance", m_instance)}});
    }
    jobs::Chore step = std::move(event->steps.front());
    event->steps.pop_front();
    const auto thenAdvance = [this, event](const auto& work, auto&&... arguments) -> Result<void> {
        auto done = work ? work(arguments...) : Result<void>();
        if (done)
            advance(event);
        return done;
    };
    if (step.run)
        step.run = std::bind_front(thenAdvance, step.run);
    step.query.onRow = std::bind_front(thenAdvance, step.query.onRow);
    step.failed = [id = event->id](const Error& error) { spdlog::warn("event {} must wait: {}", id, error.detail); };
    step.placement.owner = event->merchantId;
    std::ignore = m_lane.push(std::move(step));
}

void ProviderEvents::plan(Event& event, const db::Rows& subject, int row) const
{
    enum Column : std::uint8_t { Kind, Amount, Code, Epoch, Merchant, Key, Payment, Reference, IsTranslated, IsStaged };
    const auto id = providers::operationOf(event.body);
    const auto unmatched = [&](bool mayWait) {
        event.steps.push_back({[=, this, &event](db::Connection& own) { return applyUnmatched(own, event, mayWait); }});
    };
    const auto query = [&event](const sql::Statement& statement, const db::Arguments& item) {
        event.steps.push_back({.query = {&statement, item}});
    };
    event.merchantId = subject.optionalInt64(row, Merchant).value_or(0);
    event.key = subject.optionalText(row, Key).value_or("");
    event.paymentId = subject.optionalUuid(row, Payment);
    if (!id || subject.isNull(row, Kind) || providers::reportsDispute(event.body))
        return unmatched(id.has_value());
    const auto currency = Currency::fromCode(subject.text(row, Code));
    const auto kind = operationKindFromName(subject.text(row, Kind));
    TEKIL_CHECK(currency.ok() && kind.has_value());
    event.state = "applied";
    auto outcome = providers::classifyObject(event.body, *id, Money(subject.int64(row, Amount), *currency), *kind);
    if (outcome.stage) // the stored body has only its mask
        outcome.stage->method = providers::TextFields::fromJson(openToken(event.savedMethod, m_key).value_or(""));

    if (const auto object = parseJson(event.body); object && subject.boolean(row, IsTranslated)) {
        db::Arguments item;
        item.set("payment", event.paymentId).set("reference", object->textOf("providerReference")).set("is_late", true);
        for (const std::string& alias : providers::aliasesOf(*object))
            query(sql::providers::keepAliases, db::Arguments(item).set("alias", alias));
        // A decline counts only for the charge that Tekil sent: an abandoned one may have the same metadata.
        // An event about a staged payment shows one of several objects, so the provider is asked for the whole.
        if (object->textOf("status") == "changed" || (subject.boolean(row, IsStaged) && kind != OperationKind::Refund)
            || (outcome.proof == providers::Proof::Declined && kind == OperationKind::Charge
                && outcome.reference != subject.optionalText(row, Reference))) {
            event.outcome = "inquiry";
            return query(sql::events::inquire, item);
        }
    }
    if (id == event.paymentId && outcome.code == "unreadable_answer" && providers::reportsMovement(event.body))
        return unmatched(false); // a refund, reported under its payment's id
    if (outcome.code == "pending")
        query(sql::events::keepPending,
              db::Arguments().set("id", id).set("code", outcome.code).set("reference", outcome.reference));
    if (outcome.proof == providers::Proof::Unknown && outcome.code != "amount_mismatch") {
        event.state = "ignored"; // it proves nothing and contradicts nothing, so it moves no due time
        event.outcome = outcome.code.value_or("");
        return;
    }
    event.outcome = outcome.proof == providers::Proof::Captured ? providers::successStatusOf(*kind)
                                                                : nameOf(outcome.proof);
    query(sql::operations::finish,
          operations::argumentsOf({*id, subject.int64(row, Epoch), operations::Outcome::of(outcome, true), {}, {}},
                                  m_instance, m_key));
    event.steps.back().query.onRow = [&event](auto&, const db::Rows& finished, int at) {
        event.outcome.append(" ").append(finished.text(at, 1)); // done or lost
        return Result<void>();
    };
}

// A dispute ends its own event. An operation may not be visible yet.
Result<void> ProviderEvents::applyUnmatched(db::Connection& connection, Event& event, bool mayWait) const
{
    const bool isDispute = providers::reportsDispute(event.body);
    if (mayWait && !isDispute)
        if (const auto later = connection.run(sql::events::postpone, db::Params().add(event.id));
            !later || later->affected() > 0)
            return later ? Result<void>() : later.error();
    const auto rows = connection.run(isDispute ? sql::events::dispute : sql::events::unmatched,
                                     db::Params().add(event.id).add(m_instance));
    if (!rows || isDispute)
        return rows ? Result<void>() : rows.error();
    const auto outcome = rows->optionalText(0, 0);
    spdlog::warn("event {} names no payment or refund of its provider: {}", event.id, outcome.value_or("ignored"));
    event.state = outcome ? "applied" : "ignored";
    event.outcome = outcome.value_or("no_such_operation");
    event.paymentId.reset();
    return {};
}

} // namespace tekil::recovery

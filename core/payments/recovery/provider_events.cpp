#include "core/payments/recovery/provider_events.h"

#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/base/json.h"
#include "core/http/content_type.h"
#include "core/http/problem.h"
#include "core/providers/adapters.h"
#include "core/providers/answer_rules.h"
#include "sql_queries.h"

namespace tekil::recovery {

namespace {

using namespace std::chrono_literals;
using providers::Report;
using providers::SignatureCheck;

constexpr int kRefusal = 401;
constexpr std::size_t kLargestStored = 65'536; // a translated event is far smaller than it came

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
    : m_key(std::move(key)), m_providers(providers),
      m_lane({.name = "events", .dsn = std::move(dsn), .niceness = niceness, .capacity = 2'000, .patience = 2s},
             &jobs::Chore::placement),
      m_task(m_lane, instance, m_key)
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
    if (object->size() > kLargestStored) {
        delivery.responder.answer(
            http::problem(http::ProblemType::PayloadTooLarge,
                          "The body may have at most " + std::to_string(kLargestStored) + " bytes."));
        return {};
    }
    const auto json = parseJson(*object);
    const auto method = json ? providers::savedMethodOf(*json).json() : std::nullopt;
    db::Arguments item;
    item.set("provider", delivery.provider).set("hash", delivery.hash).set("body", *object);
    item.set("method", method && m_key ? m_key->encryptToken(*method) : method);
    const char* member = json && json->textOf("originalOperationId").empty() ? "operationId" : "originalOperationId";
    const auto named = Uuid::fromText(json ? json->textOf(member) : "");
    item.set("operation", named ? std::optional(*named) : std::nullopt);
    const auto acknowledge = [this, delivery](auto&&...) {
        delivery.responder.answer(http::jsonResponse(200, JsonWriter().boolean("stored", true).take()));
        m_task.wake();
        return Result<void>();
    };
    push({.query = {&sql::events::store, item, db::Mode::Writes, acknowledge}}, delivery.responder);
    return {};
}

} // namespace tekil::recovery

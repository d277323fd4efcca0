#include "core/api/merchant_api.h"

#include "core/api/cached_payments.h"
#include "core/api/idempotency_key.h"
#include "core/api/prefer.h"
#include "core/base/fault.h"
#include "core/base/json.h"
#include "core/http/content_type.h"
#include "core/http/problem.h"
#include "openapi_json.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::api {

using namespace payments;

namespace {

using http::ProblemType;

constexpr std::string_view kCollection = "/payments";
constexpr std::string_view kDescription = "/openapi.json";

// What a path names: /payments, /payments/{payment}, its refunds, or one of them.
struct Target {
    enum class Kind : std::uint8_t { None, Payments, Payment, Refunds, Refund };
    Kind kind = Kind::None;
    std::string payment = {};
    std::string refund = {};
};

Target targetOf(std::string_view path)
{
    if (path == kCollection)
        return {Target::Kind::Payments};
    if (!path.starts_with(kCollection) || path[kCollection.size()] != '/')
        return {};
    path.remove_prefix(kCollection.size() + 1);
    const std::size_t end = path.find('/');
    Target target{Target::Kind::Payment, std::string(path.substr(0, end))};
    if (end == std::string_view::npos)
        return target;
    path.remove_prefix(end);
    constexpr std::string_view kRefunds = "/refunds";
    if (path == kRefunds) {
        target.kind = Target::Kind::Refunds;
        return target;
    }
    if (!path.starts_with("/refunds/") || path.find('/', kRefunds.size() + 1) != std::string_view::npos)
        return {};
    target.kind = Target::Kind::Refund;
    target.refund = path.substr(kRefunds.size() + 1);
    return target;
}

std::string_view allowedFor(Target::Kind kind)
{
    switch (kind) {
    case Target::Kind::Payments: return "GET, HEAD, POST";
    case Target::Kind::Refunds: return "POST";
    case Target::Kind::None:
    case Target::Kind::Payment:
    case Target::Kind::Refund: return "GET, HEAD";
    }
    return "";
}

Result<std::string_view> readApiKey(const http::Headers& headers)
{
    const Error missing{ErrorCode::Unauthorized, "send the header Authorization: Bearer <merchant API key>"};
    const auto lines = headers.values("Authorization");
    if (lines.size() != 1)
        return missing;
    const std::size_t space = lines.front().find(' ');
    if (space == std::string_view::npos || !http::equalsIgnoringCase(lines.front().substr(0, space), "Bearer"))
        return missing;
    const std::string_view key = http::trimmed(lines.front().substr(space + 1));
    if (key.empty())
        return missing;
    return key;
}

std::string locationOf(const Answer& answer)
{
    const std::string base = std::string(kCollection) + "/";
    return answer.paymentId.isNil() ? base + answer.operationId.text()
                                    : base + answer.paymentId.text() + "/refunds/" + answer.operationId.text();
}

http::Response withLocation(http::Response response, const Answer& answer)
{
    response.headers.set("Location", locationOf(answer));
    return response;
}

http::ProblemExtra retryAfter(int seconds)
{
    return {.members = {}, .headers = {{"Retry-After", std::to_string(seconds)}}};
}

// The answer table of docs/integration.md.
http::Response responseOf(const Answer& answer)
{
    switch (answer.kind) {
    case Answer::Kind::Ended: {
        auto response = withLocation(http::jsonResponse(answer.status, answer.body), answer);
        if (answer.replayed)
            response.headers.set("Idempotent-Replayed", "true");
        return response;
    }
    case Answer::Kind::Pending: {
        auto response = withLocation(http::jsonResponse(answer.status, answer.body), answer);
        response.headers.set("Retry-After", std::to_string(answer.retryAfterSeconds));
        return response;
    }
    case Answer::Kind::InFlight:
        return withLocation(http::problem(ProblemType::KeyInFlight,
                                          "the first request with this key is still being processed; retry later",
                                          retryAfter(answer.retryAfterSeconds)),
                            answer);
    case Answer::Kind::Mismatch:
        return http::problem(ProblemType::PayloadMismatch,
                             "this key was used for a different request; use a new key for a new operation");
    case Answer::Kind::Expired:
        return http::problem(ProblemType::KeyExpired,
                             "this key was used and its response has expired; the request is never executed again");
    case Answer::Kind::Duplicate: {
        const http::ProblemExtra extra{.members = "\"operationId\":" + quoteJson(answer.operationId.text())
                                                  + ",\"location\":" + quoteJson(locationOf(answer)),
                                       .headers = {}};
        return withLocation(http::problem(ProblemType::DuplicateOperation,
                                          "this invoice already has a payment that did not fail; see its location",
                                          extra),
                            answer);
    }
    case Answer::Kind::Refused: {
        auto response = http::problemOf(answer.error);
        if (answer.retryAfterSeconds > 0)
            response.headers.set("Retry-After", std::to_string(answer.retryAfterSeconds));
        return response;
    }
    }
    return http::problem(ProblemType::Internal, "");
}

http::Response methodNotAllowed(std::string_view allowed)
{
    return http::problem(ProblemType::MethodNotAllowed, "allowed here: " + std::string(allowed),
                         {.members = {}, .headers = {{"Allow", std::string(allowed)}}});
}

} // namespace

void MerchantApi::reply(const Exchange& exchange, http::Response response)
{
    const auto status = static_cast<std::size_t>(response.status);
    if (status < m_answers.size())
        ++m_answers[status];
    if (exchange.paymentReceivedAt)
        m_pipeline.recorder().responded(exchange.merchantId, bootTime() - *exchange.paymentReceivedAt);
    exchange.responder.answer(std::move(response));
}

void MerchantApi::refuse(const Exchange& exchange, const Error& error)
{
    spdlog::debug("refused: {}: {}", nameOf(error.code), error.detail);
    reply(exchange, http::problemOf(error));
}

std::map<int, std::uint64_t> MerchantApi::answers() const
{
    std::map<int, std::uint64_t> counts;
    for (std::size_t status = 0; status < m_answers.size(); ++status)
        if (const std::uint64_t count = m_answers[status])
            counts.emplace(static_cast<int>(status), count);
    return counts;
}

void MerchantApi::handle(http::Request request, http::Responder responder)
{
    ++m_requests;
    Exchange exchange{std::move(responder)};
    if (request.method == "POST" && request.path == kCollection)
        exchange.paymentReceivedAt = bootTime();
    const bool isGet = request.method == "GET" || request.method == "HEAD";
    if (request.path == kDescription) {
        reply(exchange,
              isGet ? http::jsonResponse(200, std::string(resources::openapi)) : methodNotAllowed("GET, HEAD"));
        return;
    }
    Target target = targetOf(request.path);
    if (target.kind == Target::Kind::None) {
        refuse(exchange, Error{ErrorCode::NotFound, "the API has /payments, /payments/{operationId} and its /refunds; "
                                                    "/openapi.json describes it"});
        return;
    }
    const std::string_view allowed = allowedFor(target.kind);
    if (!(isGet && allowed.starts_with("GET")) && !(request.method == "POST" && allowed.ends_with("POST"))) {
        reply(exchange, methodNotAllowed(allowed));
        return;
    }
    if (m_draining) {
        refuse(exchange, Error{ErrorCode::Draining, "this engine is shutting down; retry"});
        return;
    }
    const auto key = readApiKey(request.headers);
    if (!key) {
        auto response = http::problemOf(key.error());
        response.headers.set("WWW-Authenticate", "Bearer");
        reply(exchange, std::move(response));
        return;
    }
    const std::string apiKey(*key);
    m_directory.find(apiKey, [this, isGet, target = std::move(target), request = std::move(request),
                              exchange](const Admitted& admitted) mutable {
        if (admitted.merchant)
            exchange.merchantId = admitted.merchant->id;
        if (admitted.merchant || admitted.wait.count() > 0)
            exchange.responder.trust(); // its key is right
        if (admitted.wait.count() > 0)
            reply(exchange, http::problem(ProblemType::RateLimited, admitted.merchant.error().detail,
                                          retryAfter(static_cast<int>(
                                              std::chrono::ceil<std::chrono::seconds>(admitted.wait).count()))));
        else if (!admitted.merchant)
            refuse(exchange, admitted.merchant.error());
        else if (target.kind == Target::Kind::Refunds)
            postRefund(request, exchange, *admitted.merchant, target.payment);
        else if (target.kind == Target::Kind::Refund)
            getRefund(exchange, *admitted.merchant, target.payment, target.refund);
        else if (isGet)
            get(request, exchange, *admitted.merchant);
        else
            post(request, exchange, *admitted.merchant);
    });
}

void MerchantApi::post(const http::Request& request, const Exchange& exchange, const Merchant& merchant)
{
    if (const auto json = http::checkJsonBody(request.headers); !json) {
        refuse(exchange, json.error());
        return;
    }
    auto key = readIdempotencyKey(request.headers.values("Idempotency-Key"));
    if (!key) {
        refuse(exchange, key.error());
        return;
    }
    auto payment = readPaymentRequest(request.body);
    if (!payment) {
        refuse(exchange, payment.error());
        return;
    }
    Submission submission{.merchantId = merchant.id,
                          .key = *std::move(key),
                          .request = *std::move(payment),
                          .wait = readWait(request.headers.values("Prefer")),
                          .onAnswer = [this, exchange](const Answer& answer) {
                              fault::at(fault::ReplyBefore);
                              reply(exchange, responseOf(answer));
                          }};
    if (m_cache != nullptr)
        submitThroughCache(*m_cache, m_pipeline, std::move(submission), std::string(*readApiKey(request.headers)));
    else
        m_pipeline.submit(std::move(submission));
}

void MerchantApi::postRefund(const http::Request& request, const Exchange& exchange, const Merchant& merchant,
                             std::string_view payment)
{
    if (const auto json = http::checkJsonBody(request.headers); !json) {
        refuse(exchange, json.error());
        return;
    }
    auto key = readIdempotencyKey(request.headers.values("Idempotency-Key"));
    if (!key) {
        refuse(exchange, key.error());
        return;
    }
    auto refund = readRefundRequest(request.body);
    if (!refund) {
        refuse(exchange, refund.error());
        return;
    }
    const auto id = Uuid::fromText(payment);
    if (!id) {
        refuse(exchange, Error{ErrorCode::NotFound, "this merchant has no such payment"});
        return;
    }
    m_refunds.submit({.merchantId = merchant.id,
                      .key = *std::move(key),
                      .paymentId = *id,
                      .request = *std::move(refund),
                      .wait = readWait(request.headers.values("Prefer")),
                      .onAnswer = [this, exchange](const Answer& answer) { reply(exchange, responseOf(answer)); }});
}

void MerchantApi::getRefund(const Exchange& exchange, const Merchant& merchant, std::string_view payment,
                            std::string_view refund)
{
    const Error nothing{ErrorCode::NotFound, "this merchant has no such refund of this payment"};
    const auto paymentId = Uuid::fromText(payment);
    const auto refundId = Uuid::fromText(refund);
    if (!paymentId || !refundId) {
        refuse(exchange, nothing);
        return;
    }
    m_refunds.lookUp({.merchantId = merchant.id,
                      .paymentId = *paymentId,
                      .refundId = *refundId,
                      .onBody = [this, exchange, nothing](const Result<std::optional<std::string>>& body) {
                          if (!body)
                              refuse(exchange, body.error());
                          else if (!*body)
                              refuse(exchange, nothing);
                          else
                              reply(exchange, http::jsonResponse(200, **body));
                      }});
}

void MerchantApi::get(const http::Request& request, const Exchange& exchange, const Merchant& merchant)
{
    PaymentQuery query{.merchantId = merchant.id, .operationId = std::nullopt, .key = std::nullopt, .onView = {}};
    const Error nothing{ErrorCode::NotFound, "this merchant has no such payment"};
    if (request.path != kCollection) {
        const auto id = Uuid::fromText(std::string_view(request.path).substr(kCollection.size() + 1));
        if (!id) {
            refuse(exchange, nothing);
            return;
        }
        query.operationId = *id;
    } else {
        const auto keys = request.queryValues("idempotencyKey");
        if (keys.size() != 1 || request.query.size() != 1) {
            refuse(exchange, Error{ErrorCode::RequestInvalid, "send one query parameter: idempotencyKey=<key>"});
            return;
        }
        auto key = readIdempotencyKey({keys.front()});
        if (!key) {
            refuse(exchange, key.error());
            return;
        }
        query.key = *std::move(key);
    }
    query.onView = [this, exchange, nothing](const Result<std::optional<PaymentView>>& view) {
        if (!view)
            refuse(exchange, view.error());
        else if (!*view)
            refuse(exchange, nothing);
        else
            reply(exchange, http::jsonResponse(200, (*view)->body));
    };
    m_pipeline.lookUp(std::move(query));
}

} // namespace tekil::api

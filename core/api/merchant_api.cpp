#include "core/api/merchant_api.h"

#include "core/api/accounts.h"
#include "core/api/cached_payments.h"
#include "core/api/disputes.h"
#include "core/api/idempotency_key.h"
#include "core/api/prefer.h"
#include "core/api/problem_pages.h"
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

// The checks that come before a POST's body is read.
Result<std::string> keyOfPost(const http::Request& request, const std::optional<Result<std::string>>& key)
{
    const auto json = http::checkJsonBody(request.headers);
    TEKIL_CHECK(key.has_value());
    return json ? *key : json.error();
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
    if (answer.accountId != 0)
        return "/accounts/" + std::to_string(answer.accountId);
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
        return withLocation(
            http::problem(ProblemType::KeyExpired,
                          "this key was used and its response has expired; GET its location for the result",
                          {.members = "\"location\":" + quoteJson(locationOf(answer)), .headers = {}}),
            answer);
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

std::string withRefunds(const PaymentView& view)
{
    std::string body = view.body;
    if (view.refundedAmount)
        body.insert(body.size() - 1, ",\"refundedAmount\":" + quoteJson(*view.refundedAmount));
    return body;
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
        m_pipeline.recorder().responded(exchange.merchant.id, bootTime() - *exchange.paymentReceivedAt);
    exchange.responder.answer(std::move(response));
}

void MerchantApi::refuse(const Exchange& exchange, const Error& error)
{
    spdlog::debug("refused: {}: {}", nameOf(error.code), error.detail);
    respond(exchange, {.kind = Answer::Kind::Refused, .error = error});
}

void MerchantApi::respond(const Exchange& exchange, const Answer& answer)
{
    if (answer.kind == Answer::Kind::Refused)
        countRefusal(exchange, http::problemTypeOf(answer.error.code), answer);
    else if (answer.kind == Answer::Kind::Expired)
        countRefusal(exchange, ProblemType::KeyExpired, answer);
    reply(exchange, responseOf(answer));
}

void MerchantApi::countRefusal(const Exchange& exchange, ProblemType type, const Answer& answer)
{
    if (!exchange.postKey)
        return;
    const http::ProblemRow& row = http::rowOf(type);
    m_pipeline.recorder().refused(
        {.merchantId = exchange.merchant.id,
         .merchant = exchange.merchant.name,
         .cause = row.name,
         .httpStatus = row.status,
         .key = *exchange.postKey ? std::string_view(**exchange.postKey) : std::string_view(),
         .detail = row.status < 500 ? std::string_view(answer.error.detail) : std::string_view(),
         .providerId = answer.refusingProvider,
         .providerCause = answer.providerCause});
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
    if (auto page = problemPage(request.path)) {
        reply(exchange, isGet ? *std::move(page) : methodNotAllowed("GET, HEAD"));
        return;
    }
    Target target = targetOf(request.path);
    if (target.kind == Target::Kind::None) {
        refuse(exchange, Error{ErrorCode::NotFound,
                               "the API has /payments, /accounts and /disputes; /openapi.json describes it"});
        return;
    }
    const std::string_view allowed = allowedFor(target.kind);
    if (!(isGet && allowed.starts_with("GET")) && !(request.method == "POST" && allowed.ends_with("POST"))) {
        reply(exchange, methodNotAllowed(allowed));
        return;
    }
    if (!isGet)
        exchange.postKey = readIdempotencyKey(request.headers.values("Idempotency-Key"));
    if (m_draining) {
        refuse(exchange, Error{ErrorCode::Draining, "this engine is shutting down; retry"});
        return;
    }
    const auto key = readApiKey(request.headers);
    if (!key) {
        refuse(exchange, key.error());
        return;
    }
    const std::string apiKey(*key);
    m_directory.find(apiKey, [this, target = std::move(target), request = std::move(request),
                              exchange](const Admitted& admitted) mutable {
        exchange.merchant = admitted.merchant ? *admitted.merchant : admitted.refused;
        if (admitted.merchant || admitted.wait.count() > 0)
            exchange.responder.trust(); // its key is right
        if (admitted.wait.count() > 0)
            respond(exchange, {.kind = Answer::Kind::Refused,
                               .retryAfterSeconds = static_cast<int>(
                                   std::chrono::ceil<std::chrono::seconds>(admitted.wait).count()),
                               .error = admitted.merchant.error()});
        else if (!admitted.merchant)
            refuse(exchange, admitted.merchant.error());
        else
            route(target, request, exchange, *admitted.merchant);
    });
}

void MerchantApi::route(const Target& target, const http::Request& request, const Exchange& exchange,
                        const Merchant& merchant)
{
    const bool isPost = request.method == "POST";
    const auto list = [&](auto* read) {
        respondWith(exchange, [read, id = merchant.id, target, query = request.query](db::Connection& connection) {
            return read(connection, id, target.id, query);
        });
    };
    switch (target.kind) {
    case Target::Kind::None:
    case Target::Kind::Payments:
    case Target::Kind::Payment: return isPost ? post(request, exchange, merchant) : get(request, exchange, merchant);
    case Target::Kind::Refunds: return isPost ? postRefund(request, exchange, merchant, target.id) : list(listRefunds);
    case Target::Kind::Refund: return getRefund(exchange, merchant, target.id, target.refund);
    case Target::Kind::Accounts: return postAccount(request, exchange, merchant);
    case Target::Kind::Entries: return list(listEntries);
    case Target::Kind::Disputes:
        return respondWith(exchange, [id = merchant.id, query = request.query](db::Connection& connection) {
            return listDisputes(connection, id, query);
        });
    case Target::Kind::Dispute:
        return respondWith(exchange, [id = merchant.id, target](db::Connection& connection) {
            return readDispute(connection, id, target.id);
        });
    case Target::Kind::Account:
        return respondWith(exchange, [id = merchant.id, target](db::Connection& connection) {
            return readAccount(connection, id, target.id);
        });
    }
}

void MerchantApi::runOnLookups(const Exchange& exchange, std::function<Result<void>(db::Connection&)> run)
{
    const auto failed = [this, exchange](const Error& error) { refuse(exchange, error); };
    if (!m_pipeline.pushLookUp({std::move(run), failed}))
        failed(Error{ErrorCode::Overloaded, "too many requests are queued; retry later"});
}

void MerchantApi::respondWith(const Exchange& exchange, std::function<Result<std::string>(db::Connection&)> read)
{
    runOnLookups(exchange, [this, exchange, read = std::move(read)](db::Connection& connection) -> Result<void> {
        auto body = read(connection);
        if (!body)
            return body.error();
        reply(exchange, http::jsonResponse(200, *std::move(body)));
        return {};
    });
}

void MerchantApi::postAccount(const http::Request& request, const Exchange& exchange, const Merchant& merchant)
{
    const auto key = keyOfPost(request, exchange.postKey);
    const auto account = key ? readAccountRequest(request.body) : key.error();
    if (!account) {
        refuse(exchange, account.error());
        return;
    }
    if (m_pipeline.halted()) {
        refuse(exchange, {ErrorCode::DatabaseUnavailable, "the database has lost committed data"});
        return;
    }
    runOnLookups(exchange,
                 [this, exchange, merchant, key = *key, account = *account,
                  id = Uuid::next()](db::Connection& connection) -> Result<void> {
                     const auto answer = openWallet(connection, merchant.id, key, id, account, m_pipeline.instance());
                     if (!answer)
                         return answer.error();
                     respond(exchange, *answer);
                     return {};
                 });
}

void MerchantApi::post(const http::Request& request, const Exchange& exchange, const Merchant& merchant)
{
    auto key = keyOfPost(request, exchange.postKey);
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
                              respond(exchange, answer);
                          }};
    if (m_cache != nullptr)
        submitThroughCache(*m_cache, m_pipeline, std::move(submission), std::string(*readApiKey(request.headers)));
    else
        m_pipeline.submit(std::move(submission));
}

void MerchantApi::postRefund(const http::Request& request, const Exchange& exchange, const Merchant& merchant,
                             std::string_view payment)
{
    auto key = keyOfPost(request, exchange.postKey);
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
                      .onAnswer = [this, exchange](const Answer& answer) { respond(exchange, answer); }});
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
            reply(exchange, http::jsonResponse(200, withRefunds(**view)));
    };
    m_pipeline.lookUp(std::move(query));
}

} // namespace tekil::api

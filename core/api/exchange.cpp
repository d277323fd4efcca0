#include "core/api/exchange.h"

#include "core/base/json.h"
#include "core/http/problem.h"

#include <spdlog/spdlog.h>

namespace tekil::api {

namespace {

using http::ProblemType;
using payments::Answer;

std::string locationOf(const Answer& answer)
{
    if (answer.accountId != 0)
        return "/accounts/" + std::to_string(answer.accountId);
    const std::string base = "/payments/";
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

void countRefusal(const Exchange& exchange, ProblemType type, const Answer& answer)
{
    if (!exchange.postKey)
        return;
    const http::ProblemRow& row = http::rowOf(type);
    exchange.pipeline.recorder().refused(
        {.merchantId = exchange.merchant.id,
         .merchant = exchange.merchant.name,
         .cause = row.name,
         .httpStatus = row.status,
         .key = *exchange.postKey ? std::string_view(**exchange.postKey) : std::string_view(),
         .detail = row.status < 500 ? std::string_view(answer.error.detail) : std::string_view(),
         .providerId = answer.refusingProvider,
         .providerCause = answer.providerCause});
}

} // namespace

void Exchange::reply(http::Response response) const
{
    if (const auto status = static_cast<std::size_t>(response.status); status < statusCounts.size())
        ++statusCounts[status];
    if (paymentReceivedAt)
        pipeline.recorder().responded(merchant.id, bootTime() - *paymentReceivedAt);
    responder.answer(std::move(response));
}

void Exchange::respond(const Answer& answer) const
{
    if (answer.kind == Answer::Kind::Refused)
        countRefusal(*this, http::problemTypeOf(answer.error.code), answer);
    else if (answer.kind == Answer::Kind::Expired)
        countRefusal(*this, ProblemType::KeyExpired, answer);
    reply(responseOf(answer));
}

void Exchange::refuse(const Error& error) const
{
    spdlog::debug("refused: {}: {}", nameOf(error.code), error.detail);
    respond({.kind = Answer::Kind::Refused, .error = error});
}

} // namespace tekil::api

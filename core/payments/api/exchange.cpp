#include "core/payments/api/exchange.h"

#include "core/base/json.h"
#include "core/http/problem.h"
#include "core/payments/pipeline/saved_method.h"

namespace tekil::api {

namespace {

using http::ProblemType;
using operations::Response;

http::Response withLocation(http::Response response, const std::string& location)
{
    response.headers.set("Location", location);
    return response;
}

http::ProblemExtra retryAfter(int seconds)
{
    return {.members = {}, .headers = {{"Retry-After", std::to_string(seconds)}}};
}

http::Response responseOf(const Response& result, const std::string& location, const std::optional<SecretsKey>& key)
{
    switch (result.kind) {
    case Response::Kind::Final: {
        auto response = withLocation(http::jsonResponse(result.status, operations::withSavedMethod(result.body, key)),
                                     location);
        if (result.replayed)
            response.headers.set("Idempotent-Replayed", "true");
        if (result.status == 202) // it awaits a customer or an approver
            response.headers.set("Retry-After", "5");
        return response;
    }
    case Response::Kind::Pending: {
        auto response = withLocation(http::jsonResponse(result.status, operations::withSavedMethod(result.body, key)),
                                     location);
        response.headers.set("Retry-After", std::to_string(result.retryAfterSeconds));
        return response;
    }
    case Response::Kind::InFlight:
        return withLocation(http::problem(ProblemType::KeyInFlight,
                                          "the first request with this key is still being processed; retry later",
                                          retryAfter(result.retryAfterSeconds)),
                            location);
    case Response::Kind::Mismatch:
        return http::problem(ProblemType::PayloadMismatch,
                             "this key was used for a different request, whose result is at GET "
                             "/operations?idempotencyKey=KEY; use a new key only for a new operation");
    case Response::Kind::Expired:
        return withLocation(
            http::problem(ProblemType::KeyExpired,
                          "this key was used and its response has expired; GET its location for the result",
                          {.members = "\"location\":" + quoteJson(location), .headers = {}}),
            location);
    case Response::Kind::Duplicate: break; // see duplicates.h
    case Response::Kind::WrongStatus: return http::problem(ProblemType::WrongStatus, result.error.detail);
    case Response::Kind::ExceedsAuthorized: return http::problem(ProblemType::CaptureExceeds, result.error.detail);
    case Response::Kind::Paused:
        return http::problem(ProblemType::OutgoingPaused,
                             "the database was restored; an administrator must resume withdrawals and refunds");
    case Response::Kind::Refused: {
        auto response = http::problemOf(result.error);
        if (result.retryAfterSeconds > 0)
            response.headers.set("Retry-After", std::to_string(result.retryAfterSeconds));
        return response;
    }
    }
    return http::problem(ProblemType::Internal, "");
}

std::string_view keyOf(const Exchange& exchange)
{
    return exchange.postKey && *exchange.postKey ? std::string_view(**exchange.postKey) : std::string_view();
}

void countRefusal(const Exchange& exchange, ProblemType type, const Response& result)
{
    if (!exchange.postKey)
        return;
    const http::ProblemRow& row = http::rowOf(type);
    exchange.pipeline.context().traffic.recorder().refused(
        {.merchantId = exchange.merchant.id,
         .merchant = exchange.merchant.name,
         .cause = row.name,
         .httpStatus = row.status,
         .key = keyOf(exchange),
         .detail = row.status < 500 ? std::string_view(result.error.detail) : std::string_view(),
         .providerId = result.refusingProvider,
         .providerCause = result.providerCause});
}

} // namespace

void Exchange::reply(http::Response response, Uuid operation) const
{
    if (const auto status = static_cast<std::size_t>(response.status); status < statusCounts.size())
        ++statusCounts[status];
    if (paymentReceivedAt)
        pipeline.context().traffic.recorder().responded(merchant.id, bootTime() - *paymentReceivedAt);
    responder.answer(std::move(response), {.merchant = merchant.name, .key = keyOf(*this), .operation = operation});
}

void Exchange::respond(const Response& result, const std::string& location) const
{
    if (result.kind == Response::Kind::Refused)
        countRefusal(*this, http::problemTypeOf(result.error.code), result);
    else if (result.kind == Response::Kind::Expired)
        countRefusal(*this, ProblemType::KeyExpired, result);
    else if (result.kind == Response::Kind::WrongStatus)
        countRefusal(*this, ProblemType::WrongStatus, result);
    else if (result.kind == Response::Kind::ExceedsAuthorized)
        countRefusal(*this, ProblemType::CaptureExceeds, result);
    else if (result.kind == Response::Kind::Paused)
        countRefusal(*this, ProblemType::OutgoingPaused, result);
    reply(responseOf(result, location, pipeline.context().options.secretsKey), result.operationId);
}

void Exchange::refuse(const Error& error) const
{
    respond({.kind = Response::Kind::Refused, .error = error});
}

void Exchange::refuseDuplicate(const std::string& location, const std::string& detail, JsonWriter members) const
{
    const std::string object = members.member("location", location).take();
    const auto first = Uuid::fromText(location.substr(location.rfind('/') + 1));
    reply(http::problem(ProblemType::DuplicateOperation, detail,
                        {.members = object.substr(1, object.size() - 2), .headers = {{"Location", location}}}),
          first ? *first : Uuid());
}

jobs::Chore Exchange::own(jobs::Chore chore) const
{
    chore.failed = [self = *this](const Error& error) { self.refuse(error); };
    chore.placement.owner = merchant.id;
    return chore;
}

void Exchange::read(jobs::Chore chore) const
{
    if (!pipeline.pushLookUp(own(std::move(chore))))
        refuse(queueIsFull());
}

void Exchange::list(jobs::Chore chore) const
{
    if (!pipeline.pushList(own(std::move(chore))))
        refuse(queueIsFull());
}

Error queueIsFull()
{
    return {ErrorCode::Overloaded, "too many requests are queued; retry later"};
}

} // namespace tekil::api

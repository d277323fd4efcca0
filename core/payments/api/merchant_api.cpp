#include "core/payments/api/merchant_api.h"

#include "core/http/content_type.h"
#include "core/http/problem.h"
#include "core/payments/api/handlers.h"
#include "core/payments/api/idempotency_key.h"

namespace tekil::api {

namespace {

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

// 404, or 405 if the path has other methods.
void refuseUnrouted(const Exchange& exchange, std::string_view path)
{
    if (const std::string allowed = allowedMethods(path); allowed.empty())
        exchange.refuse(noSuchPath());
    else
        exchange.reply(http::problem(http::ProblemType::MethodNotAllowed, "allowed here: " + allowed,
                                     {.members = {}, .headers = {{"Allow", allowed}}}));
}

// A POST reaches its handler only with a full API key, a JSON body and a valid idempotency key.
Result<void> checkPost(const Context& context)
{
    if (context.exchange.merchant.isReadOnly && context.route.method != "GET")
        return Error{ErrorCode::Forbidden, "this API key is read-only"};
    const auto& key = context.exchange.postKey;
    if (!key)
        return {};
    if (auto json = http::checkJsonBody(context.request.headers); !json)
        return json;
    return key->ok() ? Result<void>() : key->error();
}

void runHandler(const Context& context)
{
    const auto checked = checkPost(context);
    if (const auto handled = checked ? context.route.handler(context) : checked; !handled)
        context.exchange.refuse(handled.error());
}

} // namespace

void MerchantApi::handle(http::Request request, http::Responder responder)
{
    ++m_requests;
    Exchange exchange{std::move(responder), m_services.pipeline, m_answers};
    const Route* const route = findRoute(request.method, request.path);
    if (route == nullptr)
        refuseUnrouted(exchange, request.path);
    else if (route->isPublic)
        runHandler({m_services, *route, request, exchange});
    else
        authenticateAndRun(*route, std::move(request), std::move(exchange));
}

void MerchantApi::authenticateAndRun(const Route& route, http::Request request, Exchange exchange)
{
    if (route.handler == createPayment)
        exchange.paymentReceivedAt = bootTime();
    // Read first, because every refusal of a POST is recorded with its key.
    if (route.method == "POST" && !route.isRepeatable)
        exchange.postKey = readIdempotencyKey(request.headers.values("Idempotency-Key"));
    const auto bearer = m_draining ? Error{ErrorCode::Draining, "this engine is shutting down; retry"}
                                   : readApiKey(request.headers);
    if (!bearer) {
        exchange.refuse(bearer.error());
        return;
    }
    const std::string apiKey(*bearer);
    m_directory.find(apiKey, [this, &route, apiKey, request = std::move(request),
                              exchange = std::move(exchange)](const Admitted& admitted) mutable {
        exchange.merchant = admitted.merchant ? *admitted.merchant : admitted.refused;
        const auto waitSeconds = static_cast<int>(std::chrono::ceil<std::chrono::seconds>(admitted.wait).count());
        if (admitted.merchant || waitSeconds > 0)
            exchange.responder.trust(); // its key is right
        if (waitSeconds > 0)
            exchange.respond({.retryAfterSeconds = waitSeconds, .error = admitted.merchant.error()});
        else if (!admitted.merchant)
            exchange.refuse(admitted.merchant.error());
        else
            runHandler({m_services, route, request, exchange, apiKey});
    });
}

std::map<int, std::uint64_t> MerchantApi::answers() const
{
    std::map<int, std::uint64_t> counts;
    for (std::size_t status = 0; status < m_answers.size(); ++status)
        if (const std::uint64_t count = m_answers[status])
            counts.emplace(static_cast<int>(status), count);
    return counts;
}

} // namespace tekil::api

#include "core/payments/recovery/customer_return.h"

#include "sql_queries.h"

#include <algorithm>

namespace tekil::recovery {

namespace {

constexpr std::size_t kMaxFormBytes = 4'096;

http::Response page(int status, std::string text, http::Headers headers = {})
{
    headers.add("Content-Type", "text/plain; charset=utf-8");
    headers.add("X-Content-Type-Options", "nosniff");
    headers.add("Cache-Control", "no-store");
    headers.add("Referrer-Policy", "no-referrer");
    return {status, std::move(headers), std::move(text) + "\n"};
}

http::Response notFound()
{
    return page(404, "This payment was not found. Go back to the shop to see your order.");
}

std::optional<Uuid> paymentOf(std::string_view path)
{
    constexpr std::string_view kAfter = "/return";
    path.remove_prefix(kCheckoutsPath.size());
    if (!path.ends_with(kAfter))
        return std::nullopt;
    const auto id = Uuid::fromText(path.substr(0, path.size() - kAfter.size()));
    return id ? std::optional(*id) : std::nullopt;
}

// Empty if there is none, or if it cannot be a token.
std::string tokenOf(const http::Request& request)
{
    std::string path;
    http::Query form;
    if (request.method != "POST")
        form = request.query;
    else if (!http::parseTarget("/?" + request.body, path, form))
        return "";
    const auto token = std::ranges::find(form, "token", &http::Query::value_type::first);
    const auto isPrintable = [](char c) { return c > ' ' && c <= '~'; };
    return token != form.end() && std::ranges::all_of(token->second, isPrintable) ? token->second : "";
}

std::optional<http::Response> refusalOf(const http::Request& request)
{
    if (request.method != "GET" && request.method != "HEAD" && request.method != "POST")
        return page(405, "This method is not allowed.", {{"Allow", "GET, HEAD, POST"}});
    if (request.body.size() > kMaxFormBytes)
        return page(413, "The form is too large.");
    return std::nullopt;
}

} // namespace

void handleCustomerReturn(jobs::ChoreLane& lane, std::string_view path, const http::Request& request,
                          const http::Responder& responder)
{
    const auto payment = paymentOf(path);
    if (const auto refusal = payment ? refusalOf(request) : notFound()) {
        responder.answer(*refusal);
        return;
    }
    const auto redirect = [id = *payment, token = tokenOf(request),
                           responder](db::Connection& connection) -> Result<void> {
        const auto rows = connection.run(sql::stages::customerReturned, db::Params().add(id).add(token));
        if (!rows)
            return rows.error();
        responder.answer(rows->count() == 0
                             ? notFound()
                             : page(303, "Returning to the shop.", {{"Location", std::string(rows->text(0, 0))}}));
        return {};
    };
    const auto failed = [responder](const Error& /*error*/) {
        responder.answer(page(503, "The shop cannot be opened right now. Reload this page, and do not pay again.",
                              {{"Retry-After", "2"}}));
    };
    if (!lane.push(jobs::Chore{redirect, failed}))
        failed({ErrorCode::Overloaded, ""});
}

} // namespace tekil::recovery

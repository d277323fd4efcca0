// The OpenAPI description, and a plain text page for each error type.
#include "core/http/problem.h"
#include "core/payments/api/handlers.h"
#include "openapi_json.h"

#include <algorithm>

namespace tekil::api {

namespace {

std::string_view explanationOf(http::ProblemType type)
{
    using enum http::ProblemType;
    switch (type) {
    case KeyMissing:
        return "Every POST needs the header Idempotency-Key. Choose one key for each operation, such as a UUID, store "
               "it, and send it with every retry.";
    case KeyInvalid:
        return "A key is 1 to 255 printable ASCII characters in one header line. Put it in double quotes if it has a "
               "comma, a semicolon or a quotation mark. A server with the time storage profile takes only recent "
               "UUIDv7 "
               "and ULID keys.";
    case RequestInvalid:
        return "The body, the query or a header is malformed, or a member is unknown, repeated, missing or of the "
               "wrong type. The response names it. Nothing was stored, so correct the request.";
    case AmountInvalid:
        return "An amount is a positive decimal in major units, with no more decimals than its currency has, within "
               "the merchant's limit and what the provider can represent. Nothing was stored, so correct the amount.";
    case CurrencyInvalid:
        return "The currency is not an ISO 4217 code that is in use, or it differs from the account's or the "
               "payment's. Nothing was stored, so correct the currency.";
    case Unauthorized: return "Send the merchant's API key in the header Authorization, as a Bearer token.";
    case Forbidden:
        return "The API key is unknown, revoked or read-only, or this merchant is not allowed to do this. Ask the "
               "administrator for a valid key or for the permission.";
    case NotFound:
        return "The path, payment, refund, account or provider does not exist, or it is not this merchant's. Nothing "
               "was stored.";
    case MethodNotAllowed: return "The header Allow lists the methods that this path accepts.";
    case RequestTimeout:
        return "The request did not arrive completely in time, and the connection was closed. It was not processed.";
    case PayloadTooLarge: return "A body has at most 64 KiB. Nothing was stored.";
    case UnsupportedMediaType: return "Send the body as UTF-8 JSON, with Content-Type: application/json.";
    case ExpectationFailed: return "The only supported value of the header Expect is 100-continue.";
    case InsufficientFunds:
        return "The account's available balance is less than the amount. The payment has failed and nothing was "
               "charged; its key replays this response.";
    case PayloadMismatch:
        return "This key was first used with a different request. To get the result of that one, send it again "
               "unchanged, or look it up with GET /operations?idempotencyKey=KEY. It may have taken effect: a new key "
               "would repeat it.";
    case KeyInFlight:
        return "The first request with this key is still being processed, or its outcome at the provider is Unknown. "
               "It has not failed: a new key could charge the customer twice.";
    case DuplicateOperation:
        return "Another key already has a payment for this invoiceId and paymentType, or a transfer or withdrawal "
               "with this reference, that has not failed. The header Location names it. It may have another amount "
               "or be refunded, so it is not this request's result. In a lookup by key, the key belongs to another "
               "kind of object.";
    case CursorExpired:
        return "Events after this cursor are more than 30 days old, or events were off for a time. Read the other "
               "lists for the time that you missed, and list the events again without a cursor.";
    case KeyExpired:
        return "A response is replayed for 24 hours after the first request, or up to 72 if the merchant is set up so. "
               "This key is older, and the request was not executed again. The header Location names its payment, "
               "refund or wallet; read that with GET.";
    case NotRefundable:
        return "Only a Completed payment can be refunded. If it is Processing or Unknown, wait until it ends.";
    case WrongStatus:
        return "Only an Authorized payment can be captured. An Authorized or AwaitingCustomer one can be canceled. "
               "While a "
               "capture or cancellation is open, the payment is Processing or Unknown; wait until it ends.";
    case CaptureExceeds: return "The amount is more than the payment's. Capture at most that, or leave the amount out.";
    case RefundExceeds:
        return "The amount is more than what is left of the payment. Refunds that are still in progress count too.";
    case RateLimited: return "The merchant has exceeded its requests per second. Nothing was stored.";
    case HeadersTooLarge: return "The request line and the headers have at most 16 KiB and 100 lines.";
    case Internal:
        return "The server failed unexpectedly, and the request may have taken effect. Only a retry with the same key "
               "is safe.";
    case Overloaded:
        return "The server has more work than it can do in time. Back off, and add jitter to your retries.";
    case DatabaseUnavailable:
        return "The database is unreachable or read-only, for example during a failover. The request may have been "
               "stored, so only a retry with the same key is safe.";
    case ProviderUnavailable:
        return "The provider is not responding, or its credentials cannot be used, so new payments are refused. "
               "Nothing was stored.";
    case OutgoingPaused:
        return "The database was restored, and may have forgotten recent requests. If you sent this one before, ask "
               "the operator whether it was paid. Otherwise retry it later with the same key.";
    case Draining:
        return "This engine is shutting down. Another engine, or this one after its restart, takes the request.";
    }
    return {};
}

std::string_view adviceOf(const http::ProblemRow& row)
{
    switch (row.retry) {
    case http::RetryAdvice::SameKey:
        return row.retryAfterSeconds > 0
                   ? "Wait as long as the header Retry-After says, then send the same request with "
                     "the same idempotency key."
                   : "Remove the cause, then send the request with the same idempotency key.";
    case http::RetryAdvice::NewKey: return "A new attempt needs a new idempotency key.";
    case http::RetryAdvice::Never: return "Do not send the request again, with any idempotency key.";
    }
    return {};
}

std::string headingOf(const http::ProblemRow& row)
{
    return std::to_string(row.status) + " /problems/" + std::string(row.name) + ": " + std::string(row.title) + "\n";
}

http::Response page(const std::string& text)
{
    return {200, {{"Content-Type", "text/plain; charset=utf-8"}}, text + "\n/openapi.json describes the API.\n"};
}

} // namespace

Result<void> getDescription(const Context& context)
{
    context.exchange.reply(http::jsonResponse(200, std::string(resources::openapi)));
    return {};
}

Result<void> listProblems(const Context& context)
{
    std::string index;
    for (const http::ProblemRow& row : http::problemTable())
        index += headingOf(row);
    context.exchange.reply(page(index));
    return {};
}

Result<void> getProblem(const Context& context)
{
    const auto table = http::problemTable();
    const auto row = std::ranges::find(table, context.path("{name}"), &http::ProblemRow::name);
    if (row == table.end())
        return noSuchPath();
    context.exchange.reply(page(headingOf(*row) + "\n" + std::string(explanationOf(row->type)) + "\n\nretry: "
                                + std::string(nameOf(row->retry)) + ". " + std::string(adviceOf(*row)) + "\n"));
    return {};
}

} // namespace tekil::api

#include "core/http/problem.h"
#include "core/payments/api/handlers.h"
#include "sql_queries.h"

#include <array>

namespace tekil::api {

namespace {

constexpr auto kTypes = std::to_array<std::string_view>(
    {"payment.completed",    "payment.failed",         "payment.unknown",
     "payment.authorized",   "payment.canceled",       "payment.corrected",
     "payment.updated",      "payment.capture_failed", "payment.cancellation_failed",
     "refund.completed",     "refund.failed",          "refund.unknown",
     "refund.corrected",     "dispute.opened",         "dispute.won",
     "dispute.lost",         "dispute.voided",         "dispute.updated",
     "withdrawal.completed", "withdrawal.failed",      "withdrawal.unknown",
     "withdrawal.returned",  "withdrawal.corrected",   "webhook.test"});
constexpr std::array kFilters{Filter{"type", Filter::Type::Choice, kTypes}, Filter{"operationId", Filter::Type::Id},
                              Filter{"createdFrom", Filter::Type::Instant}};
constexpr List kEvents{.name = "events", .filters = kFilters, .hasItemCursors = true};
constexpr int kProblemColumn = 3; // of messages.event_page

Result<void> sendEvents(db::Connection& connection, const Exchange& exchange, const Page& page)
{
    db::Params params;
    params.add(page.merchantId).add(page.filters).add(page.number).add(page.limit + 1).add(kMostExamined);
    const auto rows = connection.run(sql::messages::eventPage, params, db::Mode::Reads);
    auto body = listOf(rows, page, noSuchPath(), exchange.pipeline.context().options.secretsKey);
    if (!body)
        return body.error();
    const auto problem = rows->optionalText(0, kProblemColumn);
    if (problem == "off")
        return Error{
            ErrorCode::Forbidden,
            "this merchant's events are not kept; ask the administrator to set a webhook or to turn events on"};
    exchange.reply(problem ? http::problem(http::ProblemType::CursorExpired,
                                           "cursor: later events were purged or not kept; start again without a cursor")
                           : http::jsonResponse(200, *std::move(body)));
    return {};
}

// The statement returns the event's position, and false if it needs an endpoint that the merchant lacks.
Result<void> sendEvent(const Context& context, const sql::Statement& statement, const db::Params& params)
{
    const bool isRead = context.route.method == "GET";
    return context.list({[=, exchange = context.exchange](db::Connection& connection) -> Result<void> {
        const auto found = connection.run(statement, params, isRead ? db::Mode::Reads : db::Mode::Writes);
        if (!found)
            return found.error();
        if (!found->boolean(0, 1))
            return Error{ErrorCode::NotFound,
                         "this merchant has no webhook endpoint; ask the administrator to set one"};
        const auto event = connection.run(sql::messages::event,
                                          db::Params().add(exchange.merchant.id).add(found->optionalInt64(0, 0)),
                                          db::Mode::Reads);
        if (!event)
            return event.error();
        if (event->count() == 0)
            return noSuch("event in the last 30 days");
        std::string json = currentJson(std::string(event->text(0, 0)), {},
                                       exchange.pipeline.context().options.secretsKey);
        exchange.reply(http::jsonResponse(
            isRead ? 200 : 202, withCursor(std::move(json), {kEvents, exchange.merchant.id}, found->text(0, 0))));
        return {};
    }});
}

// The encoding leaves a real id as it is, and keeps invalid UTF-8 from the database.
db::Params eventOf(const Context& context)
{
    return db::Params().add(context.merchantId()).add(http::percentEncode(context.path("{eventId}")));
}

} // namespace

Result<void> listEvents(const Context& context)
{
    const auto page = context.page(kEvents);
    if (!page)
        return page.error();
    return context.list({[exchange = context.exchange, page = *page](db::Connection& connection) {
        return sendEvents(connection, exchange, page);
    }});
}

Result<void> getEvent(const Context& context)
{
    return sendEvent(context, sql::messages::findEvent, eventOf(context));
}

Result<void> resendEvent(const Context& context)
{
    return sendEvent(context, sql::messages::resendEvent, eventOf(context));
}

Result<void> sendTestEvent(const Context& context)
{
    return sendEvent(context, sql::messages::sendTestEvent, db::Params().add(context.merchantId()));
}

} // namespace tekil::api

#include "core/api/context.h"

#include "core/base/fault.h"

namespace tekil::api {

namespace {

jobs::Chore choreOf(std::function<Result<void>(db::Connection&, const Exchange&)> work, const Exchange& exchange)
{
    return {[work = std::move(work), exchange](db::Connection& connection) { return work(connection, exchange); },
            [exchange](const Error& error) { exchange.refuse(error); }};
}

Result<void> checkQueued(bool isQueued)
{
    return isQueued ? Result<void>() : Error{ErrorCode::Overloaded, "too many requests are queued; retry later"};
}

} // namespace

const std::string& Context::key() const
{
    TEKIL_CHECK(exchange.postKey.has_value());
    return **exchange.postKey;
}

operations::OnResponse Context::onResponse(std::string collection) const
{
    return [pending = exchange, collection = std::move(collection)](const operations::Response& result) {
        fault::at(fault::ReplyBefore);
        pending.respond(result, collection + "/" + result.operationId.text());
    };
}

Result<void> Context::onDatabase(std::function<Result<void>(db::Connection&, const Exchange&)> work) const
{
    return checkQueued(services.pipeline.pushLookUp(choreOf(std::move(work), exchange)));
}

Result<void> Context::onStoredPayment(std::function<Result<void>(db::Connection&, const Exchange&)> work) const
{
    return onDatabase([work = std::move(work)](db::Connection& connection, const Exchange& pending) -> Result<void> {
        if (!pending.pipeline.halted())
            return work(connection, pending);
        pending.refuse({ErrorCode::DatabaseUnavailable, "the database has lost committed data"});
        return {};
    });
}

Result<void> Context::sendObject(const sql::Statement& statement, const db::Params& params, const Error& missing) const
{
    return onDatabase([=](db::Connection& connection, const Exchange& pending) -> Result<void> {
        const auto rows = connection.run(statement, params, db::Mode::Reads);
        if (!rows)
            return rows.error();
        if (rows->count() == 0 || rows->isNull(0, 0))
            return missing;
        pending.reply(http::jsonResponse(200, std::string(rows->text(0, 0))));
        return {};
    });
}

Result<void> Context::sendById(const sql::Statement& statement, std::string_view parameter, std::string_view noun) const
{
    const auto id = Uuid::fromText(path(parameter));
    return id ? sendObject(statement, db::Params().add(merchantId()).add(*id), noSuch(noun)) : noSuch(noun);
}

Result<void> Context::sendPage(const sql::Statement& statement, const db::Params& params, const Page& page,
                               const Error& missing) const
{
    const auto send = [=](db::Connection& connection, const Exchange& pending) -> Result<void> {
        auto body = listOf(connection.run(statement, params, db::Mode::Reads), page, missing,
                           pending.pipeline.context().options.secretsKey);
        if (!body)
            return body.error();
        pending.reply(http::jsonResponse(200, *std::move(body)));
        return {};
    };
    return checkQueued(services.pipeline.pushList(choreOf(send, exchange)));
}

Error noSuch(std::string_view noun)
{
    return {ErrorCode::NotFound, "this merchant has no such " + std::string(noun)};
}

Error noSuchPath()
{
    return {ErrorCode::NotFound, "the API has /payments, /refunds, /accounts, /balances, /disputes, /transfers and "
                                 "/withdrawals; /openapi.json describes it"};
}

} // namespace tekil::api

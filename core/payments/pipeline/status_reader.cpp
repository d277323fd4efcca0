#include "core/payments/pipeline/status_reader.h"

#include "core/payments/pipeline/provider_load.h"
#include "sql_queries.h"

namespace tekil::operations {

namespace {

// Of operations.look_up.
enum Column : std::uint8_t { Position, Id, Body, RefundedAmount, HttpStatus, State };

Response responseOf(const Result<std::optional<Status>>& found)
{
    if (!found)
        return {.error = found.error()};
    if (!*found)
        return refused(ErrorCode::Overloaded, "the request is being processed; retry");
    const Status& status = **found;
    const auto code = static_cast<int>(status.httpStatus.value_or(status.state == "Completed" ? 201
                                                                  : status.state == "Failed"  ? 402
                                                                                              : 202));
    return {.kind = code == 202 ? Response::Kind::Pending : Response::Kind::Final,
            .status = code,
            .body = status.body,
            .operationId = status.operationId,
            .retryAfterSeconds = status.retryAfterSeconds};
}

} // namespace

Result<void> readStatuses(const Context& context, db::Connection& connection, const std::vector<StatusQuery>& queries)
{
    std::vector<db::Arguments> items;
    for (const auto& [merchant, kind, id, key, onStatus, isResponse] : queries) {
        items.emplace_back().set("merchant", merchant).set("id", id).set("key", key).set("kind", nameOf(kind));
        items.back().set("is_response", isResponse);
    }
    const auto rows = db::runBatch(connection, sql::operations::lookUp, items, db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::vector<std::optional<Status>> found(queries.size());
    for (int row = 0; row < rows->count(); ++row)
        found[static_cast<std::size_t>(rows->int64(row, Position) - 1)] = Status{
            rows->uuid(row, Id),
            std::string(rows->text(row, Body)),
            std::string(rows->text(row, State)),
            retryAfterAt(context, *rows, row, State),
            std::optional<std::string>(rows->optionalText(row, RefundedAmount)),
            rows->optionalInt64(row, HttpStatus)};
    for (std::size_t i = 0; i < queries.size(); ++i)
        queries[i].onStatus(std::move(found[i]));
    return {};
}

StatusQuery statusQueryFor(const OperationPtr& operation)
{
    return {.merchantId = operation->submission().merchantId,
            .kind = operation->request().kind,
            .operationId = operation->id,
            .onStatus = [operation](const auto& found) { operation->respond(responseOf(found)); },
            .isResponse = true};
}

} // namespace tekil::operations

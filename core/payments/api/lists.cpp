#include "core/payments/api/lists.h"

#include "core/payments/api/handlers.h"
#include "core/payments/api/key_lookup.h"
#include "sql_queries.h"

#include <algorithm>
#include <array>

namespace tekil::api {

namespace {

using Type = Filter::Type;

constexpr auto kPaymentStatuses = std::to_array<std::string_view>(
    {"Processing", "AwaitingCustomer", "Authorized", "Completed", "Failed", "Canceled", "Unknown"});
constexpr auto kRefundStatuses = std::to_array<std::string_view>({"Processing", "Completed", "Failed", "Unknown"});
constexpr auto kTransferStatuses = std::to_array<std::string_view>({"Completed", "Failed"});
constexpr auto kWithdrawalStatuses = std::to_array<std::string_view>(
    {"Processing", "Completed", "Failed", "Unknown", "Returned"});
constexpr auto kDisputeStatuses = std::to_array<std::string_view>({"Open", "Won", "Lost", "Voided"});

constexpr Filter kInvoice{"invoiceId"}, kCustomer{"customerId"}, kPayment{"operationId", Type::Id};
constexpr Filter kReference{"reference"}, kAccount{"accountId", Type::Number};
constexpr Filter kFrom{"createdFrom", Type::Instant}, kTo{"createdTo", Type::Instant};
constexpr Filter kMetadata{"metadata.", Type::Metadata};

constexpr Filter statusIn(std::span<const std::string_view> statuses)
{
    return {"status", Type::Choice, statuses};
}

constexpr std::array kOfPayments{statusIn(kPaymentStatuses), kInvoice, kCustomer, kFrom, kTo, kMetadata};
constexpr std::array kOfRefunds{statusIn(kRefundStatuses), kPayment, kInvoice, kCustomer, kFrom, kTo, kMetadata};
constexpr std::array kOfTransfers{statusIn(kTransferStatuses), kReference, kAccount, kFrom, kTo, kMetadata};
constexpr std::array kOfWithdrawals{statusIn(kWithdrawalStatuses), kReference, kAccount, kFrom, kTo, kMetadata};
constexpr std::array kOfDisputes{statusIn(kDisputeStatuses), kPayment, kInvoice, kCustomer, kFrom, kTo};

constexpr std::array kLists{
    List{"payments", List::Cursor::Position, kOfPayments}, List{"refunds", List::Cursor::Position, kOfRefunds},
    List{"transfers", List::Cursor::Position, kOfTransfers},
    List{"withdrawals", List::Cursor::Position, kOfWithdrawals}, List{"disputes", List::Cursor::Id, kOfDisputes}};

} // namespace

const List& searchableList(std::string_view name)
{
    const auto* const list = std::ranges::find(kLists, name, &List::name);
    TEKIL_CHECK(list != kLists.end());
    return *list;
}

db::Params paramsOf(const Page& page)
{
    db::Params params;
    params.add(page.list.name).add(page.merchantId).add(page.filters).add(page.after).add(page.number);
    // A cursor that is an item's id cannot mark the place where a search stopped.
    params.add(page.limit + 1)
        .add(page.list.cursor == List::Cursor::Position ? std::optional(kMostExamined) : std::nullopt);
    return params;
}

Result<void> search(const Context& context)
{
    if (namesKey(context.request) && context.route.path != "/disputes")
        return findOperation(context);
    const auto page = context.page(searchableList(context.route.path.substr(1)));
    if (!page)
        return page.error();
    if (context.services.pipeline.halted()) // the page would lack rows
        return Error{ErrorCode::DatabaseUnavailable, "the database has lost committed data"};
    return context.sendPage(sql::lists::page, paramsOf(*page), *page, noSuchPath());
}

} // namespace tekil::api

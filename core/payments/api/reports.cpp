#include "core/base/instant.h"
#include "core/payments/api/handlers.h"
#include "core/payments/requests/request_members.h"
#include "sql_queries.h"

#include <array>
#include <chrono>

namespace tekil::api {

Result<void> getPeriodReport(const Context& context)
{
    static constexpr std::array kPeriod{Filter{"from", Filter::Type::Day}, Filter{"to", Filter::Type::Day}};
    constexpr std::chrono::days kLongest{366};
    const auto filters = readFilters(kPeriod, context.request.query);
    if (!filters)
        return filters.error();
    const auto from = context.request.queryValues("from"), to = context.request.queryValues("to");
    if (from.empty() || to.empty())
        return payments::wrong(from.empty() ? "from" : "to", "is required");
    const std::chrono::microseconds length(*parseDay(to.front()) - *parseDay(from.front()));
    if (length.count() < 0 || length >= kLongest)
        return payments::wrong("to", "must make a period of 1 to 366 days, with both days included");
    // It sums the entries of open days.
    return context.list(context.objectReader(sql::accounts::periodReport,
                                             db::Params().add(context.merchantId()).add(*filters), noSuchPath()));
}

} // namespace tekil::api

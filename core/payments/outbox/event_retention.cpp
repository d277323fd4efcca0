#include "core/payments/outbox/event_retention.h"

#include "sql_queries.h"

namespace tekil::messages {

Result<jobs::NextRun> purgeEvents(db::Connection& connection)
{
    constexpr std::int64_t kBatch = 2'000;
    constexpr std::chrono::milliseconds kPause{50};
    const auto purged = connection.run(sql::messages::purgeEvents, db::Params().add(kBatch));
    if (!purged)
        return purged.error();
    return purged->int64(0, 0) == kBatch ? jobs::NextRun(kPause) : std::nullopt;
}

} // namespace tekil::messages

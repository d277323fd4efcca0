#include "core/engine/reconciler.h"

#include "core/db/connect_failures.h"
#include "core/reconciliation/import/file_effects.h"
#include "core/reconciliation/import/import_transaction.h"
#include "core/reconciliation/import/settlement_import.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

Result<jobs::NextRun> logPostingProgress(db::Connection& connection)
{
    const auto files = reconciliation::postingProgress(connection);
    if (!files)
        return files.error();
    for (const std::string& file : *files)
        spdlog::info("{}", file);
    return jobs::NextRun();
}

Result<jobs::NextRun> applySettlementEffects(db::Connection& connection, Uuid instance)
{
    constexpr std::chrono::milliseconds kPause{20}; // between batches, to leave room for payments
    if (const auto matched = connection.run(sql::settlement::matchLateAliases); !matched)
        db::logFailure("settlement lines could not be matched by their aliases", matched.error());
    if (const auto queued = connection.run(sql::disputes::retryEarly); !queued)
        db::logFailure("early dispute events could not be queued again", queued.error());
    if (const auto followed = connection.run(sql::disputes::followWaiting, db::Params().add(instance)); !followed)
        db::logFailure("waiting disputes could not be applied", followed.error());
    const auto discarded = reconciliation::discardAbandonedImport(connection);
    if (!discarded)
        db::logFailure("an unfinished settlement import could not be deleted", discarded.error());
    const bool isDiscarding = discarded && *discarded;
    const auto applied = reconciliation::applyConsequences(connection, instance);
    // The hidden matches of that import may be in the way.
    if (!applied && isDiscarding && applied.error().code == ErrorCode::SerializationFailed)
        return jobs::NextRun(kPause);
    if (!applied)
        return applied.error();
    std::string told;
    for (const auto& [outcome, count] : applied->outcomes)
        if (outcome != "wait" && outcome != "ask")
            told += (told.empty() ? "" : ", ") + std::to_string(count) + " " + outcome;
    if (!told.empty())
        spdlog::info("from settlement files: {}", told);
    return applied->more || isDiscarding ? jobs::NextRun(kPause) : std::nullopt;
}

} // namespace tekil::engine

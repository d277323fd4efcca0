#include "core/admin/setup/storage.h"

#include "core/db/migrator.h"
#include "sql_queries.h"

namespace tekil::setup {

namespace {

std::optional<std::string> intervalOf(std::optional<std::chrono::seconds> period)
{
    return period ? std::optional(std::to_string(period->count()) + " seconds") : std::nullopt;
}

} // namespace

Result<Storage> readStorage(db::Connection& connection)
{
    const auto rows = connection.run(sql::storage::read, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    const auto period = [&rows](int column) {
        return std::chrono::seconds(rows->optionalInt64(0, column).value_or(kForever.count()));
    };
    return Storage{.keys = std::string(rows->text(0, 0)),
                   .partitions = rows->int64(0, 1),
                   .keyWindow = period(2),
                   .providerBodies = period(3),
                   .inbox = period(4),
                   .uploads = period(5)};
}

Result<void> changeStorage(db::Connection& owner, const StorageChange& change, const std::string& by)
{
    // A new profile rebuilds the routines, which a program of an earlier release cannot do.
    if (const auto state = db::checkSchema(owner, db::embeddedSchema()); state && *state == db::SchemaState::Newer)
        return Error{ErrorCode::SchemaMismatch, "the database is newer than this program; use the newer tekild"};
    auto transaction = db::Transaction::begin(owner);
    if (!transaction)
        return transaction.error();
    if (const auto patient = transaction->run(sql::db::noTimeLimits); !patient)
        return patient.error();
    db::Params params;
    params.add(change.keys).add(change.partitions).add(intervalOf(change.keyWindow));
    params.add(intervalOf(change.providerBodies)).add(intervalOf(change.inbox)).add(intervalOf(change.uploads));
    const auto rows = transaction->run(sql::storage::set, params.add(by));
    if (!rows)
        return rows.error();
    const std::string_view outcome = rows->text(0, 0);
    if (outcome == "engine_running")
        return Error{ErrorCode::Refused,
                     "an engine is running; stop all engines and consoles to change the key profile"};
    if (outcome == "too_many_keys")
        return Error{ErrorCode::Refused, "the time profile can be chosen only while at most 100,000 keys are stored"};
    if (auto committed = transaction->commit(); !committed || outcome != "rebuilt")
        return committed;
    const auto migrated = db::migrate(owner, db::embeddedSchema());
    if (!migrated)
        return Error{migrated.error().code, "the profile was changed, but its views are missing; run tekild migrate: "
                                                + migrated.error().detail};
    return {};
}

} // namespace tekil::setup

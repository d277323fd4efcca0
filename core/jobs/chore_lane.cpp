#include "core/jobs/chore_lane.h"

namespace tekil::jobs {
namespace {

bool isTransient(ErrorCode code)
{
    return code == ErrorCode::DatabaseUnavailable || code == ErrorCode::CommitInDoubt
           || code == ErrorCode::SerializationFailed;
}

// Runs the first chore, and those with the same statement. What has ended leaves `chores`.
Result<void> runFirst(db::Connection& connection, std::vector<Chore>& chores)
{
    Result<db::Rows> rows = db::Rows();
    auto chore = chores.begin(), end = chore + 1;
    if (const sql::Statement* statement = chore->query.statement) {
        end = std::stable_partition(chore, chores.end(),
                                    [&](const Chore& each) { return each.query.statement == statement; });
        std::vector<db::Arguments> items;
        std::transform(chore, end, std::back_inserter(items), [](const Chore& each) { return each.query.arguments; });
        rows = db::runBatch(connection, *statement, items, chore->query.mode);
        if (!rows && items.size() > 1 && isRowFault(rows.error()))
            return rows.error();
    }
    Result<void> done;
    for (int row = 0; chore != end; ++chore, ++row) {
        done = !rows ? rows.error() : chore->run ? chore->run(connection) : chore->query.onRow(connection, *rows, row);
        if (!done && isTransient(done.error().code))
            break;
        if (!done)
            chore->failed(std::exchange(done, {}).error());
    }
    chores.erase(chores.begin(), chore);
    return done;
}

void failChores(std::vector<Chore>& chores, const Error& error)
{
    for (Chore& chore : chores)
        chore.failed(error);
}

Result<void> runChores(const std::function<Result<void>()>& obstacle, db::Connection& connection,
                       std::vector<Chore>& chores)
{
    Result<void> done;
    if (const auto free = obstacle ? obstacle() : done; !free)
        failChores(chores, free.error());
    else
        while (done && !chores.empty())
            done = runFirst(connection, chores);
    return done;
}

} // namespace

ChoreLane::ChoreLane(LaneOptions options, Place place, std::function<Result<void>()> obstacle)
    : Lane(std::move(options), std::bind_front(runChores, std::move(obstacle)), failChores, std::move(place))
{
}

} // namespace tekil::jobs

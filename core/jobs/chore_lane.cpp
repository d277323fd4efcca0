#include "core/jobs/chore_lane.h"

namespace tekil::jobs {
namespace {

Result<void> runChores(db::Connection& connection, std::vector<Chore>& chores)
{
    while (!chores.empty()) {
        if (auto done = chores.front().run(connection); !done) {
            const ErrorCode code = done.error().code;
            if (code == ErrorCode::DatabaseUnavailable || code == ErrorCode::CommitInDoubt
                || code == ErrorCode::SerializationFailed)
                return done;
            chores.front().failed(done.error());
        }
        chores.erase(chores.begin());
    }
    return {};
}

void failChores(std::vector<Chore>& chores, const Error& error)
{
    for (Chore& chore : chores)
        chore.failed(error);
}

} // namespace

ChoreLane::ChoreLane(LaneOptions options) : Lane(std::move(options), runChores, failChores) {}

} // namespace tekil::jobs

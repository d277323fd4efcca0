// A batch worker for unrelated pieces of work that share one thread and one connection.
#pragma once

#include "core/jobs/lane.h"

namespace tekil::jobs {

struct Chore {
    std::function<Result<void>(db::Connection&)> run; // repeated after a conflict or a lost connection
    std::function<void(const Error&)> failed = [](const Error&) {};
};

// Runs chores in order. One that fails alone does not fail the others.
class ChoreLane : public Lane<Chore> {
public:
    explicit ChoreLane(LaneOptions options);
};

} // namespace tekil::jobs

// A batch worker for unrelated pieces of work that share one thread and one connection.
#pragma once

#include "core/db/arguments.h"
#include "core/jobs/lane.h"

namespace tekil::jobs {

// One item of a set-based statement. The waiting queries of a statement run as one batch, and each gets the row at its
// own place. It is repeated after a conflict or a lost connection, also one in onRow.
struct Query {
    const sql::Statement* statement = nullptr;
    db::Arguments arguments = {};
    db::Mode mode = db::Mode::Writes;
    std::function<Result<void>(db::Connection&, const db::Rows&, int row)> onRow = {};
};

struct Chore {
    std::function<Result<void>(db::Connection&)> run = {}; // repeated after a conflict or a lost connection
    std::function<void(const Error&)> failed = [](const Error&) {};
    Query query = {}; // instead of run
    Placement placement = {};
};

// A chore that fails alone does not fail the others.
class ChoreLane : public Lane<Chore> {
public:
    // `obstacle` is asked before each batch; its error fails the chores.
    explicit ChoreLane(LaneOptions options, Place place = {}, std::function<Result<void>()> obstacle = {});
};

} // namespace tekil::jobs

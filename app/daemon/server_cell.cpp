// tekild server cell: names the database's cell, or prints its name.
#include "app/daemon/admin_support.h"

#include "core/admin/audit/store.h"
#include "core/base/json.h"
#include "core/db/cell.h"

#include <spdlog/spdlog.h>

namespace tekil::daemon {

namespace {

Result<void> nameCell(db::Connection& owner, const std::string& name)
{
    auto transaction = db::Transaction::begin(owner);
    if (!transaction)
        return transaction.error();
    const auto before = db::readCell(owner);
    if (!before)
        return before.error();
    if (!name.empty() && *before == name)
        return {};
    auto done = db::setCell(owner, name);
    if (done)
        done = audit::writeAct(owner, {"owner", runBy(), "server.cell", "server",
                                       JsonWriter().member("before", *before).member("cell", name).take()});
    if (done)
        done = transaction->commit();
    if (done && !before->empty())
        spdlog::warn("earlier API keys and addresses still name the cell {}; keep routing that name here", *before);
    return done;
}

} // namespace

int serverCell(const TargetOptions& options, const std::optional<std::string>& name, bool json)
{
    const auto run = [&](db::Connection& owner) {
        const auto named = name ? nameCell(owner, *name) : Result<void>();
        const auto cell = named ? db::readCell(owner) : named.error();
        if (!cell)
            return fail(cell.error());
        return tell(json, JsonWriter().raw("cell", cell->empty() ? "null" : quoteJson(*cell)).take(),
                    cell->empty() ? "this database has no cell name" : *cell);
    };
    return withOwner(options, run, name ? Target::Use::Changes : Target::Use::Reads);
}

} // namespace tekil::daemon

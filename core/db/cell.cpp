#include "core/db/cell.h"

#include "sql_queries.h"

namespace tekil::db {

Result<std::string> readCell(Connection& connection)
{
    const auto rows = connection.run(sql::setup::cell, {}, Mode::Reads);
    if (!rows)
        return rows.error();
    return rows->count() == 0 ? std::string() : std::string(rows->text(0, 0));
}

Result<void> setCell(Connection& owner, std::string_view name)
{
    const auto done = owner.run(sql::setup::setCell, Params().add(name));
    if (!done && done.error().sqlState == "23514")
        return Error{ErrorCode::InvalidArgument,
                     "a cell's name is a lower-case letter, then up to 15 lower-case letters or digits"};
    return done ? Result<void>() : done.error();
}

} // namespace tekil::db

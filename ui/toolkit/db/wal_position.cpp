#include "ui/toolkit/db/wal_position.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui {

Query WalPosition::query()
{
    return kept({statement(sql::console::session::walPosition)}).front();
}

WalPosition WalPosition::of(const Rows& rows)
{
    const Row& row = rows.front();
    return {row.text(0), row.boolean(1), row.int64Or(2, 0)};
}

} // namespace tekil::ui

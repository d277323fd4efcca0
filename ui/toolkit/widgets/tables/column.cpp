#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui {

Column Column::from(const char* statementColumn) const
{
    Column column = *this;
    column.field = statementColumn;
    return column;
}

Column Column::required() const
{
    Column column = *this;
    column.hideable = false;
    return column;
}

Column Column::pinned() const
{
    Column column = *this;
    column.frozen = true;
    column.hideable = false;
    return column;
}

Column Column::withSort() const
{
    Column column = *this;
    column.sortable = true;
    return column;
}

Column Column::uncut() const
{
    Column column = *this;
    column.whole = true;
    return column;
}

Column Column::inSeconds() const
{
    Column column = *this;
    column.showsMilliseconds = false;
    return column;
}

Column Column::dropped(int order) const
{
    Column column = *this;
    column.dropOrder = order;
    return column;
}

Column Column::quiet(int order) const
{
    Column column = *this;
    column.secondary = true;
    column.dropOrder = order;
    return column;
}

Column currencyColumn()
{
    return {QStringLiteral("currency"), {}, ColumnKind::Currency, 44};
}

} // namespace tekil::ui

#include "ui/toolkit/db/list_declaration.h"

#include <algorithm>

namespace tekil::ui {

namespace {

const Cell* cellNamed(const Cells& cells, QStringView id)
{
    const auto found = std::ranges::find_if(cells, [id](const Cell& cell) { return cell.column == id; });
    return found == cells.end() ? nullptr : &*found;
}

} // namespace

QVariant cellOf(const Row& row, Row::Place field, ColumnKind kind)
{
    if (row.isNull(field))
        return {};
    if (kind == ColumnKind::Time || kind == ColumnKind::Age || kind == ColumnKind::Number)
        return qint64{row.int64(field)};
    if (kind != ColumnKind::Money)
        return row.asText(field);
    if (row.isNull("currency"))
        return {};
    return QVariant::fromValue(Amount{row.int64(field), static_cast<int>(row.int64("exponent")), row.text("currency")});
}

QVariantList cellsOf(const Row& row, const QVector<Column>& columns, const Cells& computed)
{
    QVariantList cells;
    cells.reserve(columns.size());
    for (const Column& column : columns) {
        if (const Cell* cell = cellNamed(computed, column.id))
            cells << cell->value;
        else
            cells << cellOf(row, column.field ? column.field : column.id.toLatin1().constData(), column.kind);
    }
    return cells;
}

RecordRow recordOf(const Row& row, const ListDeclaration& list)
{
    const Cells computed = list.cells ? list.cells(row) : Cells();
    QStringList cursor;
    for (const auto& [parameter, field] : list.cursor)
        cursor << row.asText(field);
    RecordRow record{row.asText(list.id), cursor.join(u' '), cellsOf(row, list.columns, computed),
                     row.has("has_request") && row.boolean("has_request")};
    for (const QString& id : list.extraCells)
        record.cells << cellNamed(computed, id)->value;
    if (const Cell* id = cellNamed(computed, u"#id"))
        record.id = id->value.toString();
    if (const Cell* pending = cellNamed(computed, u"#pending"))
        record.pending = pending->value.toBool();
    if (const Cell* rank = cellNamed(computed, u"#rank"))
        record.rank = rank->value.value<RowRank>();
    return record;
}

} // namespace tekil::ui

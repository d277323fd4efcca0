#include "ui/toolkit/exports/table_export.h"

#include "ui/toolkit/db/list_source.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(TableExport)
};

} // namespace

void TableExport::setColumn(const QString& id, ColumnKind kind, std::function<QVariant(const Row&)> value,
                            const QString& columnTitle)
{
    const qsizetype index = std::ranges::find(std::as_const(columns), id, &Column::id) - columns.cbegin();
    if (index == columns.size())
        columns.append({.id = id, .title = {}});
    columns[index].kind = kind;
    if (!columnTitle.isEmpty())
        columns[index].title = columnTitle;
    cells = [others = cells, value = std::move(value), index, count = columns.size()](const Row& row) {
        QVariantList all = others ? others(row) : QVariantList();
        all.resize(count);
        all[index] = value(row);
        return all;
    };
}

void TableExport::useField(const QString& id, ColumnKind kind, Row::Place field, const QString& columnTitle)
{
    setColumn(id, kind, [field, kind](const Row& row) { return cellOf(row, field, kind); }, columnTitle);
}

Query TableExport::limitedTo(std::optional<std::int64_t> rows) const
{
    Query limited = query;
    for (auto& [name, value] : limited.values)
        if (name == u":limit"_s)
            value = rows ? QVariant(qint64{*rows}) : QVariant();
    return limited;
}

std::optional<TableExport> listExport(const QString& id, const QString& title, const ListSource& source,
                                      const PageQuery& query)
{
    const std::optional<Query> head = source.headQuery(query);
    if (!head)
        return std::nullopt;
    TableExport table{.subject = u"list "_s + id, .title = title, .filter = query.filter, .query = *head};
    table.columns = QVector<Column>{{.id = u"#id"_s, .title = Text::tr("ID")}} + source.list().columns;
    for (Column& column : table.columns)
        if (column.kind == ColumnKind::Age)
            column.title = Text::tr("Since"); // an age is exported as the time at which it began
    table.cells = [&source](const Row& row) {
        RecordRow record = source.recordFrom(row);
        record.cells.prepend(record.id);
        return record.cells;
    };
    return table;
}

} // namespace tekil::ui

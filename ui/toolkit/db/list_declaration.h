// A list is declared by its statement, its columns and its filter. ListSource reads it, and ListPage shows it.
#pragma once

#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/db/keyset_model.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui {

// The value of one column in one row. Empty text is no value.
struct Cell {
    template <typename Value>
    Cell(const char* id, const Value& from) : column(id), value(variantOf(from))
    {
    }

    QLatin1String column;
    QVariant value;

private:
    template <typename Value>
    static QVariant variantOf(const Value& from)
    {
        if constexpr (std::is_convertible_v<Value, QString>)
            return QString(from).isEmpty() ? QVariant() : QVariant(QString(from));
        else if constexpr (std::is_same_v<Value, std::int64_t>)
            return qint64{from};
        else if constexpr (requires { from.has_value(); })
            return from ? variantOf(*from) : QVariant();
        else
            return QVariant::fromValue(from);
    }
};
using Cells = QVector<Cell>;

// A row of the statement may have a column "has_request", which marks the record as pending.
struct ListDeclaration {
    ListQuery statement;
    // Each is filled from the statement's column Column::field, unless `cells` has it. Money also needs the statement's
    // "currency" and "exponent".
    QVector<Column> columns;
    const char* id = "id"; // the statement's column that identifies a row
    // The sort key: each pair is a parameter of the `after` fragments, such as ":cursor_us", and its column. A list
    // without one is read whole, up to KeysetModel::kWindowRows rows.
    QVector<std::pair<QString, const char*>> cursor = {};
    // The cells that are computed. Besides column ids, it may set "#id", "#pending" and "#rank" (a RowRank).
    std::function<Cells(const Row&)> cells = {};
    QStringList extraCells = {}; // ids of computed cells that no column shows; they follow the columns' cells
    // Fixed filters and their labels; the first is the default. Each has a `where` fragment, unless it selects all.
    // A page's filter has the scope before the typed terms.
    QVector<std::pair<QString, QString>> scopes = {};
    std::optional<FilterSyntax> filter = {};
    std::function<void(ListQuery&, const PageRequest&)> bind = {}; // adds what else the statement needs
    std::optional<Query> estimate = {}; // of the number of rows without a filter
};

// The cell of a column of that kind, from the statement's column `field`.
QVariant cellOf(const Row& row, Row::Place field, ColumnKind kind);
QVariantList cellsOf(const Row& row, const QVector<Column>& columns, const Cells& computed);
RecordRow recordOf(const Row& row, const ListDeclaration& list);

} // namespace tekil::ui

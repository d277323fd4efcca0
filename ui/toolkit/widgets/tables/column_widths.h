// Shares a table's width among its columns, by what their content needs.
#pragma once

#include <QVector>

namespace tekil::ui {

struct ColumnNeed {
    int least = 0; // below this the column is useless; 0 for one that is hidden
    int whole = 0; // nothing is cut
    int usual = 0; // leaves room for rows that may come
    int dropOrder = 0; // as in Column
    bool takesSpare = false;
};

// The width of each column, or 0 for one that has no room. Columns go in their drop order until the others fit. The
// space that is left first completes cut columns, and only then widens any other.
QVector<int> shareWidth(const QVector<ColumnNeed>& needs, int available);

} // namespace tekil::ui

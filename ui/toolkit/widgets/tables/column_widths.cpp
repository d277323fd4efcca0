#include "ui/toolkit/widgets/tables/column_widths.h"

#include <algorithm>
#include <numeric>

namespace tekil::ui {

namespace {

int totalOf(const QVector<int>& widths)
{
    return std::accumulate(widths.begin(), widths.end(), 0);
}

QVector<int> leastWidths(const QVector<ColumnNeed>& needs, int available)
{
    QVector<int> widths, droppable;
    for (int column = 0; column < needs.size(); ++column) {
        widths << needs.at(column).least;
        if (needs.at(column).dropOrder > 0)
            droppable << column;
    }
    std::ranges::stable_sort(droppable, std::greater(), [&needs](int column) { return needs.at(column).dropOrder; });
    for (const int column : std::as_const(droppable))
        if (totalOf(widths) > available)
            widths[column] = 0;
    return widths;
}

// Widens the shown columns toward their targets. Those that lack the least are completed first.
template <typename Target>
void widen(QVector<int>& widths, const QVector<ColumnNeed>& needs, int available, Target target)
{
    const auto lack = [&](int column) { return std::invoke(target, needs.at(column)) - widths.at(column); };
    QVector<int> narrow;
    for (int column = 0; column < widths.size(); ++column)
        if (widths.at(column) > 0 && lack(column) > 0)
            narrow << column;
    std::ranges::stable_sort(narrow, {}, lack);
    auto waiting = static_cast<int>(narrow.size());
    for (const int column : std::as_const(narrow)) {
        const int share = std::max(0, available - totalOf(widths)) / waiting--;
        widths[column] += std::min(lack(column), share);
    }
}

} // namespace

QVector<int> shareWidth(const QVector<ColumnNeed>& needs, int available)
{
    QVector<int> widths = leastWidths(needs, available);
    widen(widths, needs, available, &ColumnNeed::whole);
    widen(widths, needs, available, &ColumnNeed::usual);
    widen(widths, needs, available, [available](const ColumnNeed& need) { return need.takesSpare ? available : 0; });
    return widths;
}

} // namespace tekil::ui

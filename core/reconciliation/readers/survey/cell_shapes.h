// Which number and date formats could have produced a cell.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tekil::reconciliation {

struct NumberShape {
    std::string ifPoint, ifComma; // its unsigned value with that decimal mark; empty: not a number then
    bool isNegative = false, hasMark = false;
    std::string_view flag; // the key of [number] that it needs, if any
    std::string currency; // of a sign beside it
};
std::optional<NumberShape> numberShapeOf(std::string_view cell);

struct DateShape {
    std::string pattern; // written day first
    bool fitsDayFirst = true, fitsMonthFirst = true; // both, if it begins with the year
};
std::optional<DateShape> dateShapeOf(std::string_view cell);

bool isTimeOfDay(std::string_view cell);

} // namespace tekil::reconciliation

// Finds amount columns by the arithmetic of the rows, whatever they are called.
#pragma once

#include "core/reconciliation/readers/survey/survey.h"

#include <map>

namespace tekil::reconciliation {

// The roles of the balance column and of the amount columns that explain each of its changes, by column index.
// Empty if the grid's rows have no such column.
std::map<std::size_t, std::string_view> findRunningBalance(const Survey& survey);

// The gross and net columns, if a third column is their difference on every row, and that one as "fees".
// Empty if no such columns exist, or if they can be chosen in several ways.
std::map<std::size_t, std::string_view> findGrossAndNet(const Survey& survey);

} // namespace tekil::reconciliation

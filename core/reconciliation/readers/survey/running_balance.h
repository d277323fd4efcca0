// Finds a running balance by arithmetic, whatever its column is called.
#pragma once

#include "core/reconciliation/readers/survey/survey.h"

#include <map>

namespace tekil::reconciliation {

// The roles of the balance column and of the amount columns that explain each of its changes, by column index.
// Empty if the grid's rows have no such column.
std::map<std::size_t, std::string_view> findRunningBalance(const Survey& survey);

} // namespace tekil::reconciliation

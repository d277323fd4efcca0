// Finds the separator and the header row of a table in its first bytes.
#pragma once

#include "core/reconciliation/readers/common/charset.h"

#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

using TableRows = std::vector<std::vector<std::string>>;

TableRows firstRows(std::string_view head, const std::vector<Charset>& charsets, char separator);

// The one that splits most rows into the same number of cells.
char guessSeparator(std::string_view head, const std::vector<Charset>& charsets);

// From 1: the row that has the most names and no data.
int guessHeaderRow(const TableRows& rows);

// Whether a cell is a date or an amount with decimals.
bool holdsData(const std::vector<std::string>& cells);

} // namespace tekil::reconciliation

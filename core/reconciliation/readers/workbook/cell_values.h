// The stored value of a number or date cell as text. All arithmetic is on digits, never on floating point.
#pragma once

#include "core/reconciliation/readers/workbook/cell_formats.h"

namespace tekil::reconciliation {

enum class DateSystem : std::uint8_t { From1900, From1904 };

// A plain decimal, rounded to Excel's 15 significant digits and to 8 decimal places, which removes the binary noise
// of formulas. From 16 integer digits on, digits were lost, and the result has an exponent: 8.83621440091725E+15.
// A currency format adds its code: 85 USD.
// A date or time format gives 2026-03-09, 2026-03-09 09:05:00 or 09:05:00. Empty if `stored` is not a number.
std::optional<std::string> numberCellText(std::string_view stored, const CellFormat& format, DateSystem system);

// The same for a cell of type "d", which stores ISO 8601. Empty for any other text, or a time with a zone offset.
std::optional<std::string> dateCellText(std::string_view stored, const CellFormat& format);

} // namespace tekil::reconciliation

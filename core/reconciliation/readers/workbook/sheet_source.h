// One worksheet as a stream of UTF-8 CSV with a byte order mark. Line numbers are row numbers. Cells are separated by
// commas; text is always quoted, and numbers and dates never are. Empty cells at the end of a row and empty rows at the
// end of the sheet are left out, so an empty sheet has no bytes.
#pragma once

#include "core/reconciliation/readers/common/unpack_budget.h"
#include "core/reconciliation/readers/workbook/cell_values.h"
#include "core/reconciliation/readers/workbook/shared_strings.h"

namespace tekil::reconciliation {

// The data that all sheets of a workbook refer to.
struct WorkbookTables {
    SharedStrings strings;
    std::vector<CellFormat> formats;
    DateSystem dateSystem = DateSystem::From1900;
};

// `budget` bounds the CSV, which shared strings can make much larger than the XML. The rows before an error are
// delivered first.
std::unique_ptr<ByteSource> makeSheetSource(std::unique_ptr<XmlPart> xml, std::shared_ptr<const WorkbookTables> tables,
                                            const ContainerLimits& limits, const UnpackBudget& budget);

} // namespace tekil::reconciliation

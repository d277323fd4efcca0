// Chooses the profile that reads a file and, in a workbook, the sheet.
#pragma once

#include "core/reconciliation/readers/common/file_reading.h"

namespace tekil::reconciliation {

// The profile in `options`; otherwise the one that recognizes `head`. A custom profile does not take a file from a
// shipped one that has always read it and knows all of its columns and values.
Result<const Profile*> chooseProfile(std::string_view head, const ReadingOptions& options, bool isSheet);

struct SheetChoice {
    std::size_t index = 0; // into OpenContainer::sheets
    std::vector<std::string> others; // the other visible sheets that are not empty
};

// The sheet named in `options`, else the profile's sheet, else the only sheet with a recognized header.
Result<SheetChoice> chooseSheet(const OpenContainer& workbook, const ReadingOptions& options);

} // namespace tekil::reconciliation

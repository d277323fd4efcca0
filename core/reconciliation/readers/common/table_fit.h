// How well a profile fits the first bytes of a table.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/common/profile.h"

namespace tekil::reconciliation {

struct TableFit {
    bool hasHeader = false;
    int matched = 0; // columns that the profile reads, of the header or the row closest to one
    std::vector<Role> missing; // without a header: the required columns that this row lacks
    bool knowsAllColumns = false;
    bool hasOwnSeparator = false;
    bool isAsWritten = false; // it also has no more title rows than its `preamble`
    int lines = 0, rejected = 0, questions = 0; // of the first rows
    Reason encodingError; // why the bytes before the header could not be decoded
};

// isSheet: the bytes are a workbook's sheet (Profile::typedCells).
TableFit fitOf(std::string_view head, const Profile& profile, bool isSheet);

} // namespace tekil::reconciliation

// A cell with two readings, kept until the end of the file in case another cell decides between them.
#pragma once

#include "core/base/reason.h"

#include <cstdint>
#include <string>

namespace tekil::reconciliation {

struct CellPlace {
    std::int64_t physicalLine = 0;
    int column = -1;
};

struct Ambiguity {
    CellPlace place;
    Reason why;
};

} // namespace tekil::reconciliation

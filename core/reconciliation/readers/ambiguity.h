// A cell with two readings, kept until the end of the file in case another cell decides between them.
#pragma once

#include <cstdint>
#include <string>

namespace tekil::reconciliation {

struct CellPlace {
    std::int64_t physicalLine = 0;
    int column = -1;
};

struct Ambiguity {
    CellPlace place;
    std::string why;
};

} // namespace tekil::reconciliation

// Something in a table that could change the money, and that neither its profile nor its rows explain.
#pragma once

#include "core/base/reason.h"

#include <cstdint>
#include <string>

namespace tekil::reconciliation {

struct LayoutQuestion {
    enum class Kind : std::uint8_t {
        Unexplained, // a column, or one of its words
        Contradiction, // a value that the profile knows, and that disagrees with how its row is read
        Difference, // between gross and net
    };
    Kind kind = Kind::Unexplained;
    std::string key; // the same in every file that raises this question, and stored when a layout is confirmed
    Reason what; // with its line, column and value
};

} // namespace tekil::reconciliation

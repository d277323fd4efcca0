// A message as a stable code with arguments, so that the console can show it in the operator's language.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tekil {

struct Reason {
    std::string_view code = {}; // static text; empty for a value that is not translated, such as a cell's content
    std::string text = {}; // in English, with the arguments filled in
    std::vector<Reason> args = {};

    bool empty() const { return text.empty(); }
    bool operator==(const Reason&) const = default;
};

} // namespace tekil

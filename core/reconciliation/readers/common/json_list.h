// A list as a JSON array, for reports and surveys.
#pragma once

#include <string>

namespace tekil::reconciliation {

// `write` returns one item as JSON.
template <class List, class Write>
std::string listJson(const List& list, Write write)
{
    std::string out = "[";
    for (const auto& item : list)
        out += (out.size() > 1 ? "," : "") + write(item);
    return out + "]";
}

} // namespace tekil::reconciliation

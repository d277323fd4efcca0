#include "core/reconciliation/readers/common/word_list.h"

#include <algorithm>

namespace tekil::reconciliation {

bool mentions(const std::string& text, std::string_view list)
{
    const std::string spaced = " " + text + " ";
    while (!list.empty()) {
        std::string_view entry = list.substr(0, list.find('|'));
        list.remove_prefix(std::min(list.size(), entry.size() + 1));
        const bool openStart = entry.starts_with('*'), openEnd = entry.ends_with('*');
        entry.remove_prefix(openStart ? 1 : 0);
        entry.remove_suffix(openEnd ? 1 : 0);
        for (std::size_t at = spaced.find(entry, 1); at != std::string::npos; at = spaced.find(entry, at + 1))
            if ((openStart || spaced[at - 1] == ' ') && (openEnd || spaced[at + entry.size()] == ' '))
                return true;
    }
    return false;
}

bool isOneOf(const std::string& text, std::string_view list)
{
    return !text.empty() && ("|" + std::string(list) + "|").find("|" + text + "|") != std::string::npos;
}

} // namespace tekil::reconciliation

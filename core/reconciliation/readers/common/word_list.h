// Looks up folded text in a list of words.
#pragma once

#include <string>
#include <string_view>

namespace tekil::reconciliation {

// Lists are folded entries between "|". "red" matches that word, "basarisiz*" also words that begin so, and "*status*"
// any part of the text, for compounds such as "Buchungsstatus" and "transactionStatus".
bool mentions(const std::string& text, std::string_view list);

// Whether the whole text is an entry.
bool isOneOf(const std::string& text, std::string_view list);

} // namespace tekil::reconciliation

// Words of headers and types, made comparable: "İŞLEM TARİHİ", "İşlem Tarihi" and "islem_tarihi" are one.
#pragma once

#include <string>
#include <string_view>

namespace tekil::reconciliation {

// Lower case a-z and 0-9 with single spaces; Turkish letters become their plain ones (İ, I, ı, i are one letter),
// underscores and other signs become spaces. Takes UTF-8; what is no letter or digit there is kept as it is.
std::string folded(std::string_view text);

// folded(), but a text of signs alone, such as "+" or "+/-", stays as it is.
std::string wordOf(std::string_view text);

// A column's name with its punctuation, so that "Fee (%)" is not "Fee". Underscores count as spaces.
std::string exactName(std::string_view text);

std::string upperCase(std::string_view text); // ASCII letters only

bool hasDigit(std::string_view text);

// The text without blanks around it; no-break spaces are blanks.
std::string_view trimmed(std::string_view text);

} // namespace tekil::reconciliation

// What the wording of a title says about the rows under it.
#pragma once

#include <string>
#include <string_view>

namespace tekil::reconciliation {

// The folded title without its notices that pending or failed rows are left out.
std::string withoutExclusions(std::string_view title);
// The same notice as a label and its value: "Pending entries: excluded".
bool isExclusion(std::string_view label, std::string_view value);

// Whether every word is known to say nothing of an outcome, or is part of a company's name.
bool isPlainTitle(std::string_view title);
// A label whose value is a name: "Şube", "Prepared by".
bool labelsName(std::string_view label);
// Whether a text speaks of transactions or of a failure, unlike a footer with an address.
bool describesRows(std::string_view text);

} // namespace tekil::reconciliation

// Names the formats that banks export and Tekil does not read, so that a refusal has the right cause.
#pragma once

#include "core/base/reason.h"

#include <string_view>

namespace tekil::reconciliation {

// What the file is and what to export instead, by its first bytes; empty for any other file.
Reason foreignFormat(std::string_view head);

} // namespace tekil::reconciliation

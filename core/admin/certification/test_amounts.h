// Amounts that show whether a gateway drops minor units, or converts money through a float.
#pragma once

#include "core/base/money.h"

namespace tekil::certify {

// The first amount from `from` on that loses a minor unit if it is read as a double, scaled and truncated. Some ranges
// have none; there it is an amount with minor units. It is `from` if the adapter takes no such amount.
Money awkwardAmount(Money from, std::string_view adapterName);

} // namespace tekil::certify

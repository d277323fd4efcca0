// The memory that an export of all payments needs, against one of 10,000. Built only together with the console.
#pragma once

#include "app/bench/measurements/bench.h"

namespace tekil::bench {

Result<void> measureExport(const Options& options, Report& report);

} // namespace tekil::bench

// The window over a large workspace: how long a person waits for it. Built only together with the console.
#pragma once

#include "app/bench/measurements/bench.h"

namespace tekil::bench {

Result<void> measureConsole(const Options& options, Report& report);

} // namespace tekil::bench

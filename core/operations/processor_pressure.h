// How short of processors this machine is, as the kernel tells it (Documentation/accounting/psi.rst).
#pragma once

#include <string_view>

namespace tekil::operations {

// The share of the last ten seconds in which somebody waited for a processor, in percent; 0 where the kernel does not
// tell.
int processorPressure();

// The same of the text of /proc/pressure/cpu.
int processorPressure(std::string_view told);

// How long a lane rests after a small batch, in percent of the time that it took: not at all while there are processors
// enough, and most of the time where payments would take the machine from everybody, themselves included.
int restPercent(int pressure);

} // namespace tekil::operations

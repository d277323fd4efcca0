// Small faults in the money routines. They measure how much the simulation would notice.
#pragma once

#include <vector>

namespace tekil::test::simulation {

struct PlantedFault {
    const char* name;
    const char* routine; // in the schema tekil
    const char* part; // of the routine's text, where it occurs once
    const char* replacement;
};

const std::vector<PlantedFault>& plantedFaults();

} // namespace tekil::test::simulation

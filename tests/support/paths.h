// The only source that knows where the clone is, so that the compiler cache serves all others in any clone.
#pragma once

#include <string>

namespace tekil::test {

std::string sourceDirectory();
std::string buildDirectory();
std::string scratchDirectory(); // for throw-away clusters: in memory if there is room
std::string postgresProgram(const std::string& name); // in TEKIL_PG_BIN, or of the newest installed version

} // namespace tekil::test

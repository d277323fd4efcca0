// The engine's claim with numbered parameters, for seeds that run it through PREPARE.
#pragma once

#include <string>

namespace tekil::test {

std::string claimStatement();

} // namespace tekil::test

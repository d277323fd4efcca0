// Tests that repeat one check over many cases take a sample, unless TEKIL_EXHAUSTIVE is set, as .ci/run --full does.
#pragma once

#include <QtGlobal>

namespace tekil::test {

inline bool isExhaustive()
{
    return !qEnvironmentVariableIsEmpty("TEKIL_EXHAUSTIVE");
}

// Whether this run includes the case with this number.
inline bool isSampled(qsizetype number, int oneIn)
{
    return isExhaustive() || number % oneIn == 0;
}

} // namespace tekil::test

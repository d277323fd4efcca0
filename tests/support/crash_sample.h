// Chooses the scenarios of a crash matrix that one run plays.
#pragma once

#include <QRegularExpression>

#include <cstdlib>
#include <string>
#include <vector>

namespace tekil::test {

// Those whose name matches the regular expression TEKIL_CRASH_ONLY; otherwise one in `stride`, starting at
// TEKIL_CRASH_SAMPLE, which packaging/test derives from the commit id.
template <class Scenario>
std::vector<Scenario> crashSample(const std::vector<Scenario>& all, std::size_t stride)
{
    const char* const only = std::getenv("TEKIL_CRASH_ONLY");
    const auto offset = static_cast<std::size_t>(qEnvironmentVariableIntValue("TEKIL_CRASH_SAMPLE")) % stride;
    const QRegularExpression pattern(QString::fromUtf8(only));
    std::vector<Scenario> chosen;
    for (std::size_t i = 0; i < all.size(); ++i)
        if (only ? QString::fromStdString(all[i].name()).contains(pattern) : i % stride == offset)
            chosen.push_back(all[i]);
    return chosen;
}

} // namespace tekil::test

#include "core/operations/processor_pressure.h"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <string>

namespace tekil::operations {

int processorPressure()
{
    std::ifstream file("/proc/pressure/cpu");
    std::string line;
    std::getline(file, line);
    return processorPressure(line);
}

int processorPressure(std::string_view told)
{
    constexpr std::string_view kName = "some avg10=";
    if (!told.starts_with(kName))
        return 0;
    told.remove_prefix(kName.size());
    int percent = 0;
    std::from_chars(told.data(), told.data() + told.size(), percent); // up to its decimal point
    return percent;
}

int restPercent(int pressure)
{
    constexpr int kEnough = 40, kShort = 80, kLongest = 300;
    return std::clamp((pressure - kEnough) * kLongest / (kShort - kEnough), 0, kLongest);
}

} // namespace tekil::operations

#include "tests/support/paths.h"

#include <filesystem>

namespace tekil::test {

std::string scratchDirectory()
{
    constexpr std::uintmax_t kNeededBytes = 6'000'000'000;
    std::error_code missing;
    return std::filesystem::space("/dev/shm", missing).available > kNeededBytes && !missing ? "/dev/shm" : "/tmp";
}

std::string sourceDirectory()
{
    return TEKIL_SOURCE_DIR;
}

std::string buildDirectory()
{
    return TEKIL_BUILD_DIR;
}

} // namespace tekil::test

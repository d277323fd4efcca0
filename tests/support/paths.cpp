#include "tests/support/paths.h"

#include <cstdlib>
#include <filesystem>

namespace tekil::test {

std::string scratchDirectory()
{
    constexpr std::uintmax_t kNeededBytes = 6'000'000'000;
    std::error_code missing;
    return std::filesystem::space("/dev/shm", missing).available > kNeededBytes && !missing ? "/dev/shm" : "/tmp";
}

std::string postgresProgram(const std::string& name)
{
    if (const char* const chosen = std::getenv("TEKIL_PG_BIN"); chosen != nullptr && *chosen != '\0')
        return std::string(chosen) + "/" + name;
    std::filesystem::path bin;
    long newest = 0;
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator("/usr/lib/postgresql", ignored)) {
        const long major = std::strtol(entry.path().filename().c_str(), nullptr, 10);
        if (major > newest && std::filesystem::exists(entry.path() / "bin/initdb", ignored)) {
            newest = major;
            bin = entry.path() / "bin";
        }
    }
    return bin / name;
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

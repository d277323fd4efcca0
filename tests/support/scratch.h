// Files and directories that tests make and read.
#pragma once

#include <filesystem>
#include <string>

namespace tekil::test {

// A new directory that every account can enter. If its test is killed, a later TestCluster removes it.
std::filesystem::path makeScratchDirectory();

// The same, removed at the end of the scope.
class ScratchDirectory {
public:
    ScratchDirectory() = default;
    ScratchDirectory(const ScratchDirectory&) = delete;
    ScratchDirectory& operator=(const ScratchDirectory&) = delete;
    ~ScratchDirectory();

    const std::filesystem::path root = makeScratchDirectory();
};

// Empty if the file cannot be read.
std::string contentOf(const std::filesystem::path& file);

} // namespace tekil::test

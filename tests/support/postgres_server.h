// Runs PostgreSQL's programs for tests, in temporary directories. Every function aborts with the reason on failure.
#pragma once

#include "tests/support/process.h"

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

namespace tekil::test::postgres {

[[noreturn]] void die(const std::string& what);

// PostgreSQL refuses to run as root, so a test that runs as root uses the postgres account.
ProcessOptions asOwner();
ProcessOptions asSelf();
void giveToOwner(const std::filesystem::path& directory);
std::string mustRun(const std::vector<std::string>& command, const ProcessOptions& options = asOwner());

// The server is a child of this process, and ends with it.
std::unique_ptr<Process> startServer(const std::filesystem::path& data, const std::filesystem::path& socketDirectory);
void stopServer(Process& server, int signal);

std::filesystem::path makeTemporary();
// Removes the temporary directories of tests that were killed.
void removeLeftovers();

} // namespace tekil::test::postgres

// Runs one of PostgreSQL's programs to its end, in a fixed environment.
#pragma once

#include "core/base/process/account.h"

#include <chrono>

namespace tekil::workspace {

struct Program {
    std::filesystem::path file;
    std::vector<std::string> arguments;
    process::Account account;
    int outputFd = -1; // -1: into the result
    int inputFd = -1;
    std::filesystem::path directory = "/";
};

struct ProgramEnd {
    int exitCode = -1; // -1: ended by a signal
    std::string output; // the first 64 KiB, with stderr
};

// The program dies with the calling thread; a server that it started does not. IoFailed if it is not executable, or
// is killed at the time limit.
Result<ProgramEnd> runProgram(const Program& program, std::chrono::seconds limit);

} // namespace tekil::workspace

// A program that a measurement starts: away from our terminal, ended with us.
#pragma once

#include "core/base/process/child.h"

namespace tekil::bench {

class Child {
public:
    // Its stderr goes to the file. It gets SIGTERM when this process dies.
    Child(const std::vector<std::string>& command, const std::vector<std::string>& environment,
          const std::filesystem::path& errors);
    ~Child(); // SIGTERM, and after ten seconds SIGKILL

    pid_t pid() const { return m_process.pid(); }
    // The first line it prints. IoFailed with the end of what it said on stderr where it ended before.
    Result<std::string> readLine(std::chrono::milliseconds within);
    // Reads its output to the end and awaits it; its exit code, -N where a signal ended it. Draining: interrupted.
    Result<int> readToEnd(std::string& output, std::chrono::milliseconds within);

private:
    process::Child m_process;
    std::filesystem::path m_errors;
};

// The program of that name beside this one. NotFound.
Result<std::string> siblingProgram(const std::string& name);

} // namespace tekil::bench

// A program that a test runs: its lines, its end, and ways to disturb it.
#pragma once

#include "core/base/process/child.h"

namespace tekil::test {

struct ProcessOptions {
    std::string user = {};                      // run as this account, where the test is root
    std::vector<std::string> environment = {};  // NAME=value, besides the test's own
    std::string errorFile = "/dev/null";        // where stderr goes; "" leaves it with the test's
    std::string directory = {};                 // to work in; the test's own where empty
};

// Killed and awaited when it goes out of scope.
class Process : public process::Child {
public:
    explicit Process(const std::vector<std::string>& command, const ProcessOptions& options = {});
    void pause() { send(SIGSTOP); }
    void goOn() { send(SIGCONT); }
};

struct Ended {
    int exitCode;
    std::string output; // stdout
};

// Runs a program to its end. One that is still running after five minutes is killed, and its exit code is -1.
Ended runToEnd(const std::vector<std::string>& command, const ProcessOptions& options = {});

} // namespace tekil::test

// Starts a program in its own session and follows its output and exit. Used by workspaces, benchmarks and tests.
#pragma once

#include "core/base/process/account.h"

#include <chrono>
#include <csignal>

namespace tekil::process {

struct Launch {
    std::vector<std::string> command; // a program without a slash is looked up in PATH
    std::vector<std::string> environment = {}; // NAME=value
    bool inheritsEnvironment = true;
    std::optional<Account> account = {}; // only root can switch
    std::string directory = {};
    std::optional<mode_t> fileMask = {};
    int inputFd = -1; // -1: no input
    int outputFd = -1; // -1: captured
    bool capturesErrors = false;
    std::string errorFile = {}; // stderr is appended to it; if empty and not captured, stderr is ours
    int deathSignal = SIGKILL; // sent to the child when the thread that started it ends
};

class Child {
public:
    static constexpr int kCannotStart = 127; // the exit code of a program that could not be started

    explicit Child(const Launch& launch);
    ~Child(); // kills it
    Child(const Child&) = delete;
    Child& operator=(const Child&) = delete;

    pid_t pid() const { return m_pid; }
    // Nothing after the timeout or the last line.
    std::optional<std::string> readLine(std::chrono::milliseconds timeout = std::chrono::seconds(30));
    // The output up to its end or the timeout.
    std::string readAll(std::chrono::milliseconds timeout = std::chrono::seconds(120));
    bool outputEnded() const { return m_outputEnded; }

    void send(int signal);
    void kill(); // and waits
    // The exit code, -N if signal N ended it, or nothing after the timeout.
    std::optional<int> wait(std::chrono::milliseconds timeout = std::chrono::seconds(60));
    bool isRunning() { return !wait(std::chrono::milliseconds(0)); }

private:
    bool fill(std::chrono::steady_clock::time_point until);

    pid_t m_pid = -1;
    int m_output = -1;
    bool m_outputEnded = false;
    std::string m_buffer;
    std::optional<int> m_exit;
};

} // namespace tekil::process

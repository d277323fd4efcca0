#include "app/bench/measurements/child.h"

#include "app/bench/measurements/interrupt.h"

#include <csignal>
#include <fstream>
#include <unistd.h>

namespace tekil::bench {

namespace fs = std::filesystem;

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr auto kEndTime = 12s; // the engine's own limit is ten
constexpr auto kLook = 100ms;

std::string lastLineOf(const fs::path& file)
{
    std::ifstream in(file);
    std::string last;
    for (std::string line; std::getline(in, line);)
        if (!line.empty())
            last = line;
    return last;
}

} // namespace

Child::Child(const std::vector<std::string>& command, const std::vector<std::string>& environment,
             const fs::path& errors)
    : m_process({.command = command, .environment = environment, .errorFile = errors, .deathSignal = SIGTERM}),
      m_errors(errors)
{
}

Child::~Child()
{
    m_process.send(SIGTERM);
    m_process.wait(kEndTime);
}

Result<std::string> Child::readLine(std::chrono::milliseconds within)
{
    for (const auto until = Clock::now() + within; Clock::now() < until;) {
        if (const auto on = goOn(); !on)
            return on.error();
        if (const auto line = m_process.readLine(kLook))
            return *line;
        if (m_process.outputEnded())
            return Error{ErrorCode::IoFailed, "a program ended before it was ready: " + lastLineOf(m_errors)};
    }
    return Error{ErrorCode::IoFailed, "a program was not ready in time: " + lastLineOf(m_errors)};
}

Result<int> Child::readToEnd(std::string& output, std::chrono::milliseconds within)
{
    for (const auto until = Clock::now() + within; Clock::now() < until;) {
        if (const auto on = goOn(); !on)
            return on.error();
        output += m_process.readAll(kLook);
        if (const auto code = m_process.outputEnded() ? m_process.wait(kLook) : std::nullopt) {
            if (*code != 0)
                output += lastLineOf(m_errors);
            return *code;
        }
    }
    return Error{ErrorCode::IoFailed, "a program did not end in time: " + lastLineOf(m_errors)};
}

Result<std::string> siblingProgram(const std::string& name)
{
    std::error_code failed;
    const fs::path own = fs::read_symlink("/proc/self/exe", failed);
    const fs::path file = own.parent_path() / name;
    if (failed || access(file.c_str(), X_OK) != 0)
        return Error{ErrorCode::NotFound,
                     name + " is not beside this program; build it: packaging/build release " + name};
    return file.string();
}

} // namespace tekil::bench

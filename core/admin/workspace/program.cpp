#include "core/admin/workspace/program.h"

#include "core/base/process/child.h"
#include "core/base/process/postgres_heap.h"

#include <unistd.h>

#include <cerrno>

namespace tekil::workspace {

Result<ProgramEnd> runProgram(const Program& program, std::chrono::seconds limit)
{
    using namespace std::chrono_literals;
    constexpr std::size_t kKeptOutput = 64 * 1024;
    if (access(program.file.c_str(), X_OK) != 0)
        return Error{ErrorCode::IoFailed,
                     program.file.string() + " cannot be run: " + std::generic_category().message(errno)};
    std::vector<std::string> command = program.arguments;
    command.insert(command.begin(), program.file.string());
    process::Child child({.command = command,
                          .environment = {"PATH=/usr/bin:/bin", "LC_ALL=C", "TZ=UTC", process::kPostgresHeap},
                          .inheritsEnvironment = false,
                          .account = program.account,
                          .directory = program.directory.string(),
                          .fileMask = 077,
                          .inputFd = program.inputFd,
                          .outputFd = program.outputFd,
                          .capturesErrors = true});
    std::string output;
    // Waits for the exit, not for the end of the output: a server that was started may keep the pipe open.
    for (const auto until = std::chrono::steady_clock::now() + limit; std::chrono::steady_clock::now() < until;) {
        const std::optional<int> code = child.wait(10ms);
        output.append(child.readAll(0ms), 0, kKeptOutput - output.size());
        if (code)
            return ProgramEnd{std::max(*code, -1), output};
    }
    return Error{ErrorCode::IoFailed, program.file.filename().string() + " timed out"};
}

} // namespace tekil::workspace

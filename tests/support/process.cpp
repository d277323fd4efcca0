#include "tests/support/process.h"

namespace tekil::test {

Process::Process(const std::vector<std::string>& command, const ProcessOptions& options)
    : Child({.command = command,
             .environment = options.environment,
             .account = options.user.empty() ? std::nullopt : std::optional(*process::accountNamed(options.user)),
             .directory = options.directory,
             .errorFile = options.errorFile,
             .deathSignal = SIGQUIT})
{
}

Ended runToEnd(const std::vector<std::string>& command, const ProcessOptions& options)
{
    Process process(command, options);
    std::string output = process.readAll(std::chrono::minutes(5));
    if (!process.outputEnded())
        return {-1, output + "\n" + command.front() + " did not end in time"};
    return {process.wait().value_or(-1), std::move(output)};
}

} // namespace tekil::test

// Runs tekild for the server tests, and keeps its error line.
#pragma once

#include "tests/support/paths.h"
#include "tests/support/process.h"

#include <QTemporaryFile>

#include <algorithm>

namespace tekil::test {

struct Command {
    int exitCode;
    std::string output, errors;

    bool failsWith(const std::string& text) const
    {
        return exitCode == 1 && std::ranges::count(errors, '\n') == 1 && errors.find(text) != std::string::npos;
    }
};

inline Command tekild(const std::string& dsn, std::vector<std::string> arguments)
{
    QTemporaryFile errors;
    errors.open();
    if (arguments.front() == "run")
        arguments.insert(arguments.end(), {"--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"});
    arguments.insert(arguments.begin(), {buildDirectory() + "/bin/tekild", "--dsn", dsn});
    const Ended ended = runToEnd(arguments, {.errorFile = errors.fileName().toStdString()});
    return {ended.exitCode, ended.output, errors.readAll().toStdString()};
}

} // namespace tekil::test

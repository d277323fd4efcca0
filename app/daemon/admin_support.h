// Shared by the admin commands.
#pragma once

#include "app/daemon/commands.h"

#include <cstdio>
#include <unistd.h>

namespace tekil::daemon {

// Says what was done, in JSON or in words.
inline int tell(bool json, const std::string& jsonText, const std::string& words)
{
    std::printf("%s\n", json ? jsonText.c_str() : words.c_str());
    return 0;
}

// Runs the command on a connection of the owner.
template <class Run>
int withOwner(const TargetOptions& options, Run run, Target::Use use = Target::Use::Changes)
{
    auto target = Target::open(options);
    if (!target)
        return fail(target.error());
    int code = 0;
    {
        auto connection = target->connectAsOwner(use);
        code = connection ? run(*connection) : fail(connection.error());
    }
    if (const auto closed = target->close(); !closed)
        return fail(closed.error());
    return code;
}

inline std::string runBy()
{
    return "tekild admin, uid " + std::to_string(getuid());
}

} // namespace tekil::daemon

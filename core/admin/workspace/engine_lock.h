// Every program that runs an engine on a workspace holds DIR/engines shared, so a console can tell when none is left.
#pragma once

#include "core/admin/workspace/workspace_files.h"

namespace tekil::workspace {

class EngineLock {
public:
    // Of an open workspace. The lock is released when the object or the process ends.
    static Result<EngineLock> open(const std::filesystem::path& directory);

    // Holds it beside any others.
    void share();
    // Holds it only if no other program does. Of several that try, one succeeds.
    bool takeIfFree();

private:
    explicit EngineLock(FileLock file) : m_file(std::move(file)) {}

    FileLock m_file;
};

} // namespace tekil::workspace

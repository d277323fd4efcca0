#include "core/admin/workspace/engine_lock.h"

#include "core/admin/workspace/workspace_state.h"

#include <thread>

namespace tekil::workspace {

Result<EngineLock> EngineLock::open(const std::filesystem::path& directory)
{
    const auto account = ownerOf(directory, DirectoryKind::Ours);
    if (!account)
        return account.error();
    auto file = openAs(*account, directory / "engines");
    if (!file)
        return file.error();
    return EngineLock(*std::move(file));
}

void EngineLock::share()
{
    // Only takeIfFree() holds it exclusively, and only for a moment. Engines are safe beside each other anyway.
    for (int tries = 0; tries < 100 && !m_file.tryShared(); ++tries)
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
}

bool EngineLock::takeIfFree()
{
    return m_file.tryExclusive() && m_file.tryShared();
}

} // namespace tekil::workspace

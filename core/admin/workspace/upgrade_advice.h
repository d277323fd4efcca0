// The way forward for a workspace whose PostgreSQL version was removed, as after an upgrade of the operating system.
#pragma once

#include <filesystem>
#include <string>

namespace tekil::workspace {

// One line that ends with the shell command that installs version `from` again and upgrades the workspace to `to`.
std::string upgradeAdvice(const std::filesystem::path& workspace, int from, int to);

} // namespace tekil::workspace

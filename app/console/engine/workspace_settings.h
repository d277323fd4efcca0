// The label and ports of a local workspace, kept in its file console.ini.
#pragma once

#include "ui/shell/embedded_engine.h"

#include <filesystem>

namespace tekil::console {

ui::WorkspaceSettings readSettings(const std::filesystem::path& workspace); // defaults for what is missing
bool writeSettings(const std::filesystem::path& workspace, const ui::WorkspaceSettings& settings);

} // namespace tekil::console

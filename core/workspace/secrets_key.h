// The file of the key that provider secrets are encrypted for. It is never part of a backup.
#pragma once

#include "core/base/sealed_box.h"

#include <filesystem>

namespace tekil::workspace {

// A server's key. It is never created, because a missing disk must not lead to a new key.
Result<SecretsKey> readSecretsKey(const std::filesystem::path& file);
// A workspace's own key, DIR/secrets-key, created on first use.
Result<SecretsKey> openSecretsKey(const std::filesystem::path& directory);

} // namespace tekil::workspace

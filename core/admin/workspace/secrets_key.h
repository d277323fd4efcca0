// The file of the key that secrets and card tokens are encrypted with. It is never part of a backup.
#pragma once

#include "core/base/sealed_box.h"

#include <filesystem>

namespace tekil::workspace {

// A server's key. It is never created, because a missing disk must not lead to a new key.
Result<SecretsKey> readSecretsKey(const std::filesystem::path& file);
// A workspace's own key, DIR/secrets-key, created on first use. It comes with the old ones, DIR/secrets-key.old-*.
Result<SecretsKey> openSecretsKey(const std::filesystem::path& directory);
// Makes a workspace's key an old one, which earlier backups still need, and creates the next.
Result<SecretsKey> rotateSecretsKey(const std::filesystem::path& directory);

} // namespace tekil::workspace

#include "core/admin/workspace/secrets_key.h"

#include "core/admin/workspace/workspace_files.h"
#include "core/base/digest.h"

#include <fstream>

namespace tekil::workspace {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t kKeyBytes = 32, kLargestKeyFile = 4'096;
constexpr std::string_view kKeyFile = "secrets-key", kOldKeyPrefix = "secrets-key.old-";

Result<SecretsKey> keyOf(const fs::path& file, std::string_view text)
{
    auto key = SecretsKey::fromText(text);
    return key ? key : Result<SecretsKey>(Error{ErrorCode::IoFailed, file.string() + ": " + key.error().detail});
}

Result<SecretsKey> readAs(const fs::path& file, const process::Account& owner)
{
    const auto text = readFile(file, owner);
    return text ? keyOf(file, *text) : text.error();
}

// If two programs create it at once, the first one's file stays.
Result<void> createIfMissing(const fs::path& file, const process::Account& owner)
{
    const process::FilesAs as(owner);
    std::error_code ignored;
    if (fs::exists(fs::symlink_status(file, ignored)))
        return {};
    const fs::path draft = file.string() + "." + randomToken(6);
    if (auto written = replaceFile(draft, randomToken(kKeyBytes) + "\n"); !written)
        return written;
    auto named = renameToNew(draft, file);
    fs::remove(draft, ignored);
    return fs::exists(file, ignored) ? Result<void>() : named;
}

} // namespace

Result<SecretsKey> readSecretsKey(const fs::path& file)
{
    std::ifstream in(file, std::ios::binary);
    if (!in)
        return Error{ErrorCode::IoFailed, "cannot read the secrets key " + file.string()
                                              + "; to create one: (umask 077; openssl rand -base64 32 > FILE)"};
    std::string text(kLargestKeyFile, '\0');
    in.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(in.gcount()));
    return keyOf(file, text);
}

Result<SecretsKey> openSecretsKey(const fs::path& directory)
{
    const auto owner = ownerOf(directory, DirectoryKind::Ours);
    if (!owner)
        return owner.error();
    const fs::path file = directory / kKeyFile;
    if (const auto created = createIfMissing(file, *owner); !created)
        return created.error();
    auto key = readAs(file, *owner);
    if (!key)
        return key;
    std::error_code ignored;
    for (const fs::directory_entry& entry : fs::directory_iterator(directory, ignored)) {
        if (!entry.path().filename().string().starts_with(kOldKeyPrefix))
            continue;
        auto old = readAs(entry.path(), *owner);
        if (!old)
            return old;
        key->addOld(*old);
    }
    return key;
}

// After a crash between the two steps, the next program that opens the key creates it.
Result<SecretsKey> rotateSecretsKey(const fs::path& directory)
{
    auto key = openSecretsKey(directory);
    if (!key)
        return key;
    std::error_code error;
    fs::rename(directory / kKeyFile, directory / (std::string(kOldKeyPrefix) + key->ids().front()), error);
    if (error)
        return Error{ErrorCode::IoFailed, "cannot rename " + (directory / kKeyFile).string() + ": " + error.message()};
    return openSecretsKey(directory);
}

} // namespace tekil::workspace

#include "core/admin/audit/files.h"

#include "core/admin/workspace/workspace_files.h"

#include <unistd.h>

#include <charconv>
#include <chrono>
#include <thread>

namespace tekil::audit {

namespace fs = std::filesystem;

namespace {

// Each of these touches files as their owner, for itself: process::FilesAs does not nest.
class AsOwner {
public:
    explicit AsOwner(const Files& files)
    {
        if (files.account)
            m_as.emplace(*files.account);
    }

private:
    std::optional<process::FilesAs> m_as;
};

bool isThere(const Files& files, const fs::path& file)
{
    const AsOwner as(files);
    std::error_code failed;
    return fs::exists(fs::symlink_status(file, failed));
}

Result<std::string> contentOf(const Files& files, const fs::path& file)
{
    // A container's user id may have no account to look up.
    return workspace::readFile(file, files.account.value_or(process::Account{geteuid(), getegid(), {}}));
}

Result<void> write(const Files& files, const fs::path& file, std::string_view text)
{
    const AsOwner as(files);
    return workspace::replaceFile(file, text);
}

// Two programs may be at it: the first one's file stays.
Result<void> writeNew(const Files& files, const fs::path& file, std::string_view text)
{
    const AsOwner as(files);
    const fs::path beside = file.string() + "." + std::to_string(getpid());
    if (const auto written = workspace::replaceFile(beside, text); !written)
        return written;
    const auto named = workspace::renameToNew(beside, file);
    std::error_code ignored;
    if (!named)
        fs::remove(beside, ignored);
    return named;
}

Error about(const fs::path& file, const Error& error)
{
    return {error.code, file.string() + " " + error.detail};
}

Result<SigningKey> readKey(const Files& files)
{
    const auto pem = contentOf(files, files.key);
    if (!pem)
        return pem.error();
    auto key = SigningKey::fromPem(*pem);
    return key ? key : Result<SigningKey>(about(files.key, key.error()));
}

Result<void> addFrom(const Files& files, PublicKeys& keys)
{
    if (!isThere(files, files.keys))
        return {};
    const auto pem = contentOf(files, files.keys);
    if (!pem)
        return pem.error();
    const auto added = keys.add(*pem);
    return added ? Result<void>() : Result<void>(about(files.keys, added.error()));
}

} // namespace

Result<Files> filesIn(const fs::path& workspace)
{
    auto account = workspace::ownerOf(workspace, workspace::DirectoryKind::Ours);
    if (!account)
        return account.error();
    return Files{.key = workspace / "audit-key",
                 .keys = workspace / "audit-keys",
                 .head = workspace / "audit-head",
                 .account = *account,
                 .isOurs = true};
}

Files filesBeside(const fs::path& key)
{
    return {.key = key, .keys = key.string() + ".keys", .head = key.string() + ".head"};
}

Result<SigningKey> makeKey(const Files& files)
{
    SigningKey key = SigningKey::make();
    if (const auto written = writeNew(files, files.key, key.privatePem()); !written) {
        if (isThere(files, files.key))
            return Error{ErrorCode::AlreadyExists,
                         files.key.string() + " exists already, and what it has sealed needs it"};
        return written.error();
    }
    return key;
}

Result<SigningKey> openKey(const Files& files)
{
    if (!isThere(files, files.key)) {
        if (!files.isOurs)
            return Error{ErrorCode::IoFailed,
                         files.key.string() + " is not there: bring it back, or make one with tekild audit key --make "
                             + files.key.string()};
        auto made = makeKey(files);
        if (made || made.error().code != ErrorCode::AlreadyExists)
            return made;
    }
    return readKey(files);
}

Result<PublicKeys> trustedKeys(const Files& files)
{
    PublicKeys keys;
    if (isThere(files, files.key)) {
        const auto own = readKey(files);
        if (!own)
            return own.error();
        if (const auto added = keys.add(own->publicPem()); !added)
            return added.error();
    }
    if (const auto added = addFrom(files, keys); !added)
        return added.error();
    return keys;
}

Result<void> trust(const Files& files, const PublicKeys& more)
{
    PublicKeys keys = more;
    if (const auto added = addFrom(files, keys); !added)
        return added;
    return write(files, files.keys, keys.pem());
}

std::string textOf(const Head& head)
{
    return std::to_string(head.number) + " " + hex(head.hash);
}

Result<Head> readHeadText(std::string_view text)
{
    Head head;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), head.number);
    const std::string_view rest = text.substr(static_cast<std::size_t>(end - text.data()));
    const auto hash = readHash(rest.starts_with(' ') ? rest.substr(1) : std::string_view());
    if (error != std::errc() || head.number < 1 || !hash)
        return Error{ErrorCode::InvalidArgument, "is no number, a space and a hash of 64 hex digits"};
    head.hash = *hash;
    return head;
}

Result<std::optional<Head>> readHead(const Files& files)
{
    if (!isThere(files, files.head))
        return std::optional<Head>();
    const auto text = contentOf(files, files.head);
    if (!text)
        return text.error();
    const auto head = readHeadText(std::string_view(*text).substr(0, text->find('\n')));
    if (!head)
        return about(files.head, head.error());
    return std::optional(*head);
}

Result<void> writeHead(const Files& files, const Head& head)
{
    return write(files, files.head, textOf(head) + "\n");
}

Result<void> advanceHead(const Files& files, const Head& head)
{
    using namespace std::chrono_literals;
    constexpr int kTries = 200;
    Result<workspace::FileLock> lock = [&] {
        const AsOwner as(files);
        return workspace::FileLock::open(files.head.string() + ".lock");
    }();
    if (!lock)
        return lock.error();
    // Whoever has it writes a small file. A head that is not written is no harm: the next one is later.
    for (int tries = 0; !lock->tryExclusive(); ++tries) {
        if (tries == kTries)
            return {};
        std::this_thread::sleep_for(5ms);
    }
    const auto present = readHead(files);
    if (!present)
        return present.error();
    return *present && (*present)->number >= head.number ? Result<void>() : writeHead(files, head);
}

Result<void> moveOn(const Files& files, const fs::path& aside, const std::optional<Head>& restored)
{
    if (!aside.empty()) {
        for (const fs::path& file : {files.key, files.keys, files.head}) {
            if (!isThere(files, file))
                continue;
            const auto content = contentOf(files, file);
            if (!content)
                return content.error();
            if (const auto written = write(files, aside / file.filename(), *content); !written)
                return written;
        }
    }
    if (restored)
        return writeHead(files, *restored);
    const AsOwner as(files);
    std::error_code failed;
    fs::remove(files.head, failed);
    return failed ? Result<void>(Error{ErrorCode::IoFailed, "cannot remove " + files.head.string()}) : Result<void>();
}

} // namespace tekil::audit

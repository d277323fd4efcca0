// What lies outside the database so that the database alone cannot be made to lie: the key, the public keys that are
// trusted, and the head that was last seen.
#pragma once

#include "core/base/audit_entry.h"
#include "core/base/audit_key.h"
#include "core/base/process/account.h"

#include <filesystem>
#include <optional>

namespace tekil::audit {

struct Files {
    std::filesystem::path key;  // the private key, 0600
    std::filesystem::path keys; // public keys that are trusted beside it, such as of a restored backup; may be missing
    std::filesystem::path head; // of the last seal that this machine has written
    std::optional<process::Account> account = {}; // whose they are, where that is not who runs this
    bool isOurs = false; // a local workspace's: the key is made at its first use
};

// DIR/audit-key, DIR/audit-keys, DIR/audit-head. Refused where the directory is another account's.
Result<Files> filesIn(const std::filesystem::path& workspace);
// A server's, beside the key that its configuration names: FILE, FILE.keys, FILE.head. It is never made by itself: a
// disk that is not there must not make a new key.
Files filesBeside(const std::filesystem::path& key);

// The key; made and kept where it is missing and ours. IoFailed, InvalidArgument, naming the file.
Result<SigningKey> openKey(const Files& files);
// Writes a new key. AlreadyExists.
Result<SigningKey> makeKey(const Files& files);
// The own key's public half where there is one, and those of `keys`.
Result<PublicKeys> trustedKeys(const Files& files);
// Adds public keys to those that are trusted beside it.
Result<void> trust(const Files& files, const PublicKeys& more);

struct Head {
    std::int64_t number = 0;
    Sha256 hash{};
    bool operator==(const Head&) const = default;
};
std::string textOf(const Head& head); // "57 9f86d0…"
Result<Head> readHeadText(std::string_view text);
// Nothing where the file is missing.
Result<std::optional<Head>> readHead(const Files& files);
Result<void> writeHead(const Files& files, const Head& head);
// The same, unless a later one is there. Any number of sealers may share the file.
Result<void> advanceHead(const Files& files, const Head& head);

// After a restore: the data that was set aside gets the key and its remembered head, and the head that the restored
// database has is the remembered one. `aside` is empty where nothing was set aside.
Result<void> moveOn(const Files& files, const std::filesystem::path& aside, const std::optional<Head>& restored);

} // namespace tekil::audit

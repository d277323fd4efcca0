// System accounts, for running PostgreSQL and creating its files as another user.
#pragma once

#include "core/base/result.h"

#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::process {

// Whom a program runs as, and whom its files belong to.
struct Account {
    uid_t uid = 0;
    gid_t gid = 0;
    std::string name;
};

// NotFound, naming it, where the system has no such account.
Result<Account> accountOf(uid_t uid);
Result<Account> accountNamed(const std::string& name);

std::vector<gid_t> groupsOf(const Account& account);
// Switches a forked child of root to the account. Async-signal-safe.
bool become(const Account& account, const std::vector<gid_t>& groups);

// The first directory on the way to, and with, the given one that the account cannot enter.
std::optional<std::filesystem::path> firstUnreachable(const Account& account, const std::filesystem::path& directory);

// While it lives, this thread's file operations are those of the account: nothing of root's is touched in its name, and
// what is created belongs to it. Does nothing where this process is not root.
class FilesAs {
public:
    explicit FilesAs(const Account& account);
    FilesAs(const FilesAs&) = delete;
    FilesAs& operator=(const FilesAs&) = delete;
    ~FilesAs();

private:
    bool m_changed;
};

} // namespace tekil::process

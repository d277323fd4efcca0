#include "core/base/process/account.h"

#include <grp.h>
#include <pwd.h>
#include <signal.h>
#include <sys/fsuid.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace tekil::process {

namespace {

template <class Look>
Result<Account> lookUp(const std::string& who, Look look)
{
    std::vector<char> buffer(16 * 1024);
    passwd entry{};
    passwd* found = nullptr;
    if (look(&entry, buffer.data(), buffer.size(), &found) != 0 || found == nullptr)
        return Error{ErrorCode::NotFound, "this system has no account " + who};
    return Account{entry.pw_uid, entry.pw_gid, entry.pw_name};
}

} // namespace

std::vector<gid_t> groupsOf(const Account& account)
{
    std::vector<gid_t> groups(64);
    int count = static_cast<int>(groups.size());
    while (getgrouplist(account.name.c_str(), account.gid, groups.data(), &count) < 0)
        groups.resize(static_cast<std::size_t>(count));
    groups.resize(static_cast<std::size_t>(count));
    return groups;
}

bool become(const Account& account, const std::vector<gid_t>& groups)
{
    if (geteuid() != 0)
        return true;
    return setgroups(groups.size(), groups.data()) == 0 && setgid(account.gid) == 0 && setuid(account.uid) == 0;
}

Result<Account> accountOf(uid_t uid)
{
    return lookUp("with the number " + std::to_string(uid),
                  [uid](passwd* entry, char* buffer, std::size_t size, passwd** found) {
                      return getpwuid_r(uid, entry, buffer, size, found);
                  });
}

Result<Account> accountNamed(const std::string& name)
{
    return lookUp(name, [&name](passwd* entry, char* buffer, std::size_t size, passwd** found) {
        return getpwnam_r(name.c_str(), entry, buffer, size, found);
    });
}

std::optional<std::filesystem::path> firstUnreachable(const Account& account, const std::filesystem::path& directory)
{
    std::vector<std::string> way;
    std::filesystem::path place;
    for (const std::filesystem::path& part : directory) {
        place /= part;
        way.push_back(place.string());
    }
    const std::vector<gid_t> groups = groupsOf(account);
    const pid_t child = fork();
    if (child == 0) {
        if (!become(account, groups))
            _exit(1);
        for (std::size_t i = 0; i < way.size() && i < 250; ++i)
            if (access(way[i].c_str(), X_OK) != 0)
                _exit(static_cast<int>(i) + 2);
        _exit(0);
    }
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) != child || !WIFEXITED(status) || WEXITSTATUS(status) == 1)
        return directory;
    const int code = WEXITSTATUS(status);
    return code == 0 ? std::nullopt : std::optional(std::filesystem::path(way[static_cast<std::size_t>(code - 2)]));
}

FilesAs::FilesAs(const Account& account) : m_changed(geteuid() == 0)
{
    if (!m_changed)
        return;
    setfsgid(account.gid);
    setfsuid(account.uid);
    TEKIL_CHECK(static_cast<uid_t>(setfsuid(static_cast<uid_t>(-1))) == account.uid);
}

FilesAs::~FilesAs()
{
    if (!m_changed)
        return;
    setfsuid(geteuid());
    setfsgid(getegid());
}

} // namespace tekil::process

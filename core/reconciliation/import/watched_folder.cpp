#include "core/reconciliation/import/watched_folder.h"

#include "core/reconciliation/readers/common/charset.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>
#include <optional>
#include <tuple>
#include <vector>

namespace tekil::reconciliation {

namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

constexpr std::size_t kMostNames = 10'000; // of one look
constexpr int kMostTwins = 1'000; // files of one name in done/
constexpr auto kFirstPause = 5s, kLongestPause = 300s;
constexpr std::string_view kTextEnding = ".result.txt";
// Names that programs give to what they have not written whole.
constexpr std::array<std::string_view, 5> kUnfinished{".part", ".partial", ".filepart", ".tmp", ".crdownload"};

Error failed(const std::string& what, const std::string& path)
{
    return Error{ErrorCode::IoFailed, what + " " + path + ": " + std::strerror(errno)};
}

class Descriptor {
public:
    explicit Descriptor(int fd) : m_fd(fd) {}
    ~Descriptor()
    {
        if (m_fd >= 0)
            close(m_fd);
    }
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    int get() const { return m_fd; }

private:
    int m_fd;
};

// The folder's own sub-folder; a link in its place would lead elsewhere.
int openPlace(int folder, const char* name)
{
    constexpr mode_t kMode = 0750;
    if (mkdirat(folder, name, kMode) != 0 && errno != EEXIST)
        return -1;
    return openat(folder, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
}

bool isFinished(std::string_view name)
{
    return !name.starts_with('.') && std::none_of(kUnfinished.begin(), kUnfinished.end(), [name](std::string_view end) {
        return name.ends_with(end);
    });
}

bool isSame(const struct stat& a, const struct stat& b)
{
    return a.st_dev == b.st_dev && a.st_ino == b.st_ino && a.st_size == b.st_size
           && a.st_mtim.tv_sec == b.st_mtim.tv_sec && a.st_mtim.tv_nsec == b.st_mtim.tv_nsec;
}

// A name may hold any bytes but two.
std::string worded(const std::string& name)
{
    std::string out = isUtf8(name) ? name : std::string();
    if (out.empty())
        for (const char c : name)
            out += static_cast<unsigned char>(c) < 0x80 ? c : '?';
    std::replace_if(
        out.begin(), out.end(), [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7F; }, '?');
    return out;
}

// Takes no other file's place.
bool renameInto(int from, const std::string& name, int to, const std::string& target)
{
    if (renameat2(from, name.c_str(), to, target.c_str(), RENAME_NOREPLACE) == 0)
        return true;
    struct stat there{};
    if (errno != EINVAL && errno != ENOSYS) // some network file systems cannot; nobody else writes there
        return false;
    if (fstatat(to, target.c_str(), &there, AT_SYMLINK_NOFOLLOW) == 0) {
        errno = EEXIST;
        return false;
    }
    return renameat(from, name.c_str(), to, target.c_str()) == 0;
}

bool writeText(int place, const std::string& name, const std::string& text)
{
    constexpr mode_t kMode = 0640;
    const Descriptor file(openat(place, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, kMode));
    if (file.get() < 0)
        return false;
    const std::string line = text + "\n";
    return write(file.get(), line.data(), line.size()) == static_cast<ssize_t>(line.size());
}

// Beside an earlier file of that name the new one is NAME.2, and so on.
bool moveAside(int folder, const std::string& name, int place, const std::string& text)
{
    for (int twin = 1; twin <= kMostTwins; ++twin) {
        const std::string target = twin == 1 ? name : name + "." + std::to_string(twin);
        if (faccessat(place, (target + std::string(kTextEnding)).c_str(), F_OK, AT_SYMLINK_NOFOLLOW) == 0)
            continue;
        if (renameInto(folder, name, place, target)) {
            writeText(place, target + std::string(kTextEnding), text);
            return true;
        }
        if (errno != EEXIST)
            return false;
    }
    return false;
}

Result<std::vector<std::string>> namesIn(int folder, const std::string& path)
{
    struct CloseDirectory {
        void operator()(DIR* directory) const { closedir(directory); }
    };
    const int own = openat(folder, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const std::unique_ptr<DIR, CloseDirectory> directory(own < 0 ? nullptr : fdopendir(own));
    if (!directory)
        return failed("cannot read the folder", path);
    std::vector<std::string> names;
    while (const dirent* entry = readdir(directory.get())) // NOLINT(concurrency-mt-unsafe): the stream is this thread's
        if (isFinished(entry->d_name) && names.size() < kMostNames)
            names.emplace_back(entry->d_name);
    return names;
}

} // namespace

Result<int> WatchedFolder::look(const Take& take)
{
    const Descriptor folder(open(m_path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (folder.get() < 0)
        return failed("cannot open the folder", m_path);
    if (flock(folder.get(), LOCK_EX | LOCK_NB) != 0)
        return 0;
    const Descriptor done(openPlace(folder.get(), "done"));
    if (done.get() < 0)
        return failed("cannot move files to the folder", m_path + "/done");
    const Descriptor refused(openPlace(folder.get(), "refused"));
    if (refused.get() < 0)
        return failed("cannot move files to the folder", m_path + "/refused");
    return takeAll({folder.get(), done.get(), refused.get()}, take);
}

Result<int> WatchedFolder::takeAll(const Places& places, const Take& take)
{
    const auto names = namesIn(places.folder, m_path);
    if (!names)
        return names.error();
    const auto now = Clock::now();
    std::map<std::string, Seen> seen;
    std::vector<std::string> ready;
    for (const std::string& name : *names) {
        struct stat found{};
        if (fstatat(places.folder, name.c_str(), &found, AT_SYMLINK_NOFOLLOW) != 0 || S_ISDIR(found.st_mode))
            continue;
        const auto known = m_seen.find(name);
        const bool stands = known != m_seen.end() && isSame(known->second.state, found);
        const Seen& file = seen[name] = stands ? known->second : Seen{found, now, now, {}};
        if (now - file.since >= m_settled && now >= file.tryAt)
            ready.push_back(name);
    }
    m_seen = std::move(seen);
    std::sort(ready.begin(), ready.end(), [this](const std::string& a, const std::string& b) {
        const timespec &first = m_seen[a].state.st_mtim, &second = m_seen[b].state.st_mtim;
        return std::tie(first.tv_sec, first.tv_nsec, a) < std::tie(second.tv_sec, second.tv_nsec, b);
    });
    int taken = 0;
    std::optional<Error> problem; // one file's does not hold back the others
    for (const std::string& name : ready) {
        const auto one = takeOne(places, name, m_seen[name], take);
        if (one)
            taken += *one ? 1 : 0;
        else if (!problem)
            problem = one.error();
    }
    return problem ? Result<int>(*problem) : Result<int>(taken);
}

Result<bool> WatchedFolder::takeOne(const Places& places, const std::string& name, Seen& seen, const Take& take)
{
    // What cannot be read, or not be moved, is not tried at every look.
    seen.pause = std::clamp<std::chrono::seconds>(2 * seen.pause, kFirstPause, kLongestPause);
    seen.tryAt = Clock::now() + seen.pause;
    Outcome outcome{Fate::Refused, "this is not a regular file: links, pipes and devices are not followed"};
    if (S_ISREG(seen.state.st_mode)) {
        const Descriptor file(
            openat(places.folder, name.c_str(), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC));
        if (file.get() < 0)
            return failed("cannot read the file", m_path + "/" + worded(name));
        struct stat opened{}, after{};
        if (fstat(file.get(), &opened) != 0 || !isSame(opened, seen.state))
            return false;
        outcome = take(file.get(), worded(name));
        // What grew while it was read is another file now, and is looked at anew.
        if (fstatat(places.folder, name.c_str(), &after, AT_SYMLINK_NOFOLLOW) != 0 || !isSame(after, seen.state))
            return false;
    }
    if (outcome.fate == Fate::Later)
        return false;
    if (!moveAside(places.folder, name, outcome.fate == Fate::Done ? places.done : places.refused, outcome.text))
        return failed("cannot move the processed file", m_path + "/" + worded(name));
    m_seen.erase(name);
    return true;
}

} // namespace tekil::reconciliation

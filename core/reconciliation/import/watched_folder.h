// A folder into which a provider's files are put. Each that has stopped growing is given to be imported, then moved
// into done/ or refused/ with a text beside it that says what became of it.
#pragma once

#include "core/base/result.h"

#include <sys/stat.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

namespace tekil::reconciliation {

class WatchedFolder {
public:
    enum class Fate : std::uint8_t {
        Done,
        Refused, // the file is to blame
        Later,   // it is not: it stays, and is tried again
    };
    struct Outcome {
        Fate fate = Fate::Later;
        std::string text; // for people
    };
    // Reads the descriptor, which is a regular file's and stays the folder's. The name is for words alone.
    using Take = std::function<Outcome(int fd, const std::string& name)>;

    // `settled`: a file that has not changed for so long is whole.
    WatchedFolder(std::string path, std::chrono::milliseconds settled) : m_path(std::move(path)), m_settled(settled) {}

    // Takes what is ready, the oldest first. Only one process at a time does: another's look takes nothing. A crash
    // between the import and the move gives the file again, so an import must change nothing the second time. IoFailed,
    // with what to do about it: the folder cannot be read or written.
    Result<int> look(const Take& take);

    const std::string& path() const { return m_path; }

private:
    struct Seen {
        struct stat state{};
        std::chrono::steady_clock::time_point since, tryAt;
        std::chrono::seconds pause{0};
    };
    struct Places {
        int folder = -1, done = -1, refused = -1;
    };

    Result<int> takeAll(const Places& places, const Take& take);
    Result<bool> takeOne(const Places& places, const std::string& name, Seen& seen, const Take& take);

    std::string m_path;
    std::chrono::milliseconds m_settled;
    std::map<std::string, Seen> m_seen;
};

} // namespace tekil::reconciliation

// Gives each response a Request-Id, and logs error responses with theirs.
#pragma once

#include "core/http/message.h"

#include <chrono>
#include <map>
#include <mutex>

namespace tekil::http {

class RequestLog {
public:
    // For each status, so that a flood of one kind neither fills the disk nor hides another.
    static constexpr int kLinesPerMinute = 60;

    // `request` is the method and the path, or empty if it could not be read. Callable from any thread.
    void identify(Response& response, std::string_view request);

private:
    struct Window {
        std::chrono::steady_clock::time_point end;
        int count = 0;
    };

    int countError(int status);

    std::mutex m_mutex;
    std::map<int, Window> m_windows; // by status
};

} // namespace tekil::http

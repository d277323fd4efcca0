#include "core/http/request_log.h"

#include "core/base/json.h"
#include "core/base/uuid.h"

#include <spdlog/spdlog.h>

namespace tekil::http {

namespace {

constexpr std::size_t kLongestText = 200;

// Client text must not forge a log line.
std::string loggable(std::string_view text)
{
    std::string safe(text.substr(0, kLongestText));
    for (char& c : safe)
        c = c >= ' ' && c <= '~' ? c : '?';
    return safe;
}

} // namespace

void RequestLog::identify(Response& response, std::string_view request)
{
    const std::string id = "req_" + Uuid::next().text();
    response.headers.add("Request-Id", id);
    if (response.status < 400 || response.status == 402) // a decline is an outcome
        return;
    const int count = countError(response.status);
    if (count == kLinesPerMinute + 1)
        spdlog::info("further {} responses are not logged for up to a minute", response.status);
    if (count > kLinesPerMinute)
        return;
    const auto problem = parseJson(response.body);
    spdlog::info("{} {}: {} {}", id, request.empty() ? "unread request" : loggable(request), response.status,
                 problem ? problem->at("type").text + " " + loggable(problem->at("detail").text) : "");
}

int RequestLog::countError(int status)
{
    const auto now = std::chrono::steady_clock::now();
    const std::lock_guard lock(m_mutex);
    Window& window = m_windows[status];
    if (now >= window.end)
        window = {.end = now + std::chrono::minutes(1)};
    return ++window.count;
}

} // namespace tekil::http

#include "core/http/request_log.h"

#include "core/base/json.h"

namespace tekil::http {

void RequestLog::identify(Response& response, std::string_view request, logging::Fields fields)
{
    constexpr std::size_t kLongestText = 200; // of the path and of the detail, which a client can choose
    const std::string id = "req_" + Uuid::next().text();
    response.headers.add("Request-Id", id);
    if (!isError(response.status))
        return;
    const auto level = response.status >= 500 ? logging::Level::Warning : logging::Level::Info;
    const std::string status = std::to_string(response.status);
    if (!m_limit.admits(status + " responses", level))
        return;
    std::string text = std::string(request.empty() ? "unread request" : request.substr(0, kLongestText)) + ": "
                       + status;
    if (const auto problem = parseJson(response.body))
        text += " " + problem->at("type").text + " " + problem->at("detail").text.substr(0, kLongestText);
    fields.request = id;
    fields.status = response.status;
    logging::write(level, text, fields);
}

} // namespace tekil::http

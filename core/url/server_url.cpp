#include "core/url/server_url.h"

#include <curl/curl.h>

#include <memory>

namespace tekil::url {

namespace {

// False if the part cannot be decoded.
bool readPart(CURLU* parsed, CURLUPart part, CURLUcode absent, std::string& value)
{
    char* text = nullptr;
    const CURLUcode code = curl_url_get(parsed, part, &text, CURLU_URLDECODE);
    const std::unique_ptr<char, decltype(&curl_free)> owner(text, curl_free);
    if (code == CURLUE_OK)
        value = text;
    return code == CURLUE_OK || code == absent;
}

} // namespace

std::optional<ServerUrl> parse(const std::string& text)
{
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
    // libcurl would take the first path segment after three slashes as the host.
    if (text.find(":///") != std::string::npos || text.find('#') != std::string::npos
        || text.find('\0') != std::string::npos
        || curl_url_set(parsed.get(), CURLUPART_URL, text.c_str(), CURLU_NON_SUPPORT_SCHEME) != CURLUE_OK)
        return std::nullopt;
    ServerUrl parts;
    const bool decoded = readPart(parsed.get(), CURLUPART_HOST, CURLUE_NO_HOST, parts.host)
                         && readPart(parsed.get(), CURLUPART_PORT, CURLUE_NO_PORT, parts.port)
                         && readPart(parsed.get(), CURLUPART_USER, CURLUE_NO_USER, parts.user)
                         && readPart(parsed.get(), CURLUPART_PASSWORD, CURLUE_NO_PASSWORD, parts.password)
                         && readPart(parsed.get(), CURLUPART_PATH, CURLUE_UNKNOWN_PART, parts.path)
                         && readPart(parsed.get(), CURLUPART_QUERY, CURLUE_NO_QUERY, parts.query);
    if (!decoded || parts.host.empty() || parts.path.empty())
        return std::nullopt;
    if (parts.host.starts_with('['))
        parts.host = parts.host.substr(1, parts.host.size() - 2);
    return parts;
}

} // namespace tekil::url

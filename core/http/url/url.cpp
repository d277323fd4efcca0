#include "core/http/url/url.h"

#include <curl/curl.h>

#include <algorithm>
#include <memory>

namespace tekil::url {

Result<Url> parse(const std::string& text, Mode mode)
{
    const bool decodes = mode == Mode::Settings;
    const std::unique_ptr<CURLU, decltype(&curl_url_cleanup)> parsed(curl_url(), curl_url_cleanup);
    // libcurl would stop at a NUL, and take the first path segment after three slashes as the host.
    // After an unencoded @ in a password, it could take the rest of the password as the host, which is logged.
    const bool isAmbiguous = std::ranges::count(text.substr(0, text.find('?')), '@') > 1
                             || text.find(":///") != std::string::npos || text.find('#') != std::string::npos;
    CURLUcode code = text.find('\0') != std::string::npos || (decodes && isAmbiguous)
                         ? CURLUE_MALFORMED_INPUT
                         : curl_url_set(parsed.get(), CURLUPART_URL, text.c_str(),
                                        CURLU_NON_SUPPORT_SCHEME | (decodes ? 0 : CURLU_PATH_AS_IS));
    // True if the URL has the part.
    const auto read = [&](CURLUPart part, std::string& value, CURLUcode absent = CURLUE_OK) {
        char* found = nullptr;
        if (code == CURLUE_OK)
            code = curl_url_get(parsed.get(), part, &found, decodes ? CURLU_URLDECODE : 0);
        const std::unique_ptr<char, decltype(&curl_free)> owner(found, curl_free);
        code = code == absent ? CURLUE_OK : code;
        value = found != nullptr ? found : "";
        return found != nullptr;
    };
    Url url;
    read(CURLUPART_HOST, url.host);
    read(CURLUPART_ZONEID, url.zone, CURLUE_NO_ZONEID);
    read(CURLUPART_PORT, url.port, CURLUE_NO_PORT);
    url.hasCredentials = read(CURLUPART_USER, url.user, CURLUE_NO_USER);
    read(CURLUPART_PASSWORD, url.password, CURLUE_NO_PASSWORD);
    read(CURLUPART_PATH, url.path);
    read(CURLUPART_QUERY, url.query, CURLUE_NO_QUERY);
    if (code != CURLUE_OK || url.host.empty())
        return Error{ErrorCode::InvalidArgument, curl_url_strerror(code != CURLUE_OK ? code : CURLUE_NO_HOST)};
    if (url.host.starts_with('['))
        url.host = url.host.substr(1, url.host.size() - 2);
    return url;
}

} // namespace tekil::url

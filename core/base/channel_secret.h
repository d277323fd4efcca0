// The secret part of a notification channel, as the console and the command line store it and the engine reads it.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>

namespace tekil {

struct ChannelUrl {
    std::string origin; // scheme, host and port, which operators may see
    std::string path; // with the query; it starts with a slash
};

// Nothing if the URL is too long, or has anything but visible ASCII. The database checks the origin.
inline std::optional<ChannelUrl> splitChannelUrl(std::string_view url)
{
    constexpr std::size_t kLongest = 2'000;
    if (url.size() > kLongest || std::ranges::any_of(url, [](char c) { return c <= ' ' || c > '~' || c == '#'; }))
        return std::nullopt;
    const std::size_t scheme = url.find("://");
    const std::size_t end = std::min(url.find_first_of("/?", scheme == std::string_view::npos ? 0 : scheme + 3),
                                     url.size());
    const std::string rest(url.substr(end));
    return ChannelUrl{std::string(url.substr(0, end)), rest.starts_with('/') ? rest : '/' + rest};
}

struct MailLogin {
    std::string user, password;

    bool isValid() const
    {
        constexpr std::size_t kLongest = 1'000;
        return !user.empty() && !password.empty() && user.size() + password.size() <= kLongest
               && std::ranges::none_of(user + password, [](unsigned char c) { return c < ' '; });
    }
    std::string stored() const { return user + '\n' + password; }
    static MailLogin fromStored(const std::string& text)
    {
        const std::size_t end = text.find('\n');
        return {text.substr(0, end), end == std::string::npos ? std::string() : text.substr(end + 1)};
    }
};

} // namespace tekil

// Finds the connection strings whose password libpq would repeat in an error: those that it cannot parse, and those in
// which it takes part of the password for another setting. Header only: the engine and the console each link libpq.
#pragma once

#include "core/base/result.h"

#include <libpq-fe.h>

#include <cstring>
#include <memory>
#include <string>

namespace tekil {

// Whether the text looks like a URL with a login, or like a password setting.
inline bool mayContainPassword(const std::string& text)
{
    return text.find('@', text.find(':')) != std::string::npos || strcasestr(text.c_str(), "pwd=") != nullptr
           || strcasestr(text.c_str(), "password=") != nullptr;
}

// InvalidArgument, with a reason that never contains the password. A bare database name is valid.
inline Result<void> checkConninfo(const std::string& text)
{
    constexpr auto kNone = std::string::npos;
    const bool isUrl = text.starts_with("postgresql://") || text.starts_with("postgres://");
    const bool resemblesUrl = text.find("://") != kNone;
    const auto invalid = [](const std::string& why) {
        return Error{ErrorCode::InvalidArgument, "the database connection string is malformed: " + why};
    };
    const std::string advice = resemblesUrl ? "use postgresql://user:password@host:port/database, and percent-encode "
                                              "special characters in the password (% is %25, @ is %40, / is %2F)"
                                            : "use libpq's keyword=value pairs, separated by spaces, and put single "
                                              "quotes around a value that is empty or has spaces";
    if (!isUrl && text.find('=') == kNone)
        return resemblesUrl || mayContainPassword(text) ? invalid(advice) : Result<void>();
    if (isUrl) {
        // libpq ends the login at the first @ or /.
        const std::size_t start = text.find("//") + 2, end = text.find_first_of("@/", start);
        if (end != kNone && text.find(':', start) < text.find('@', end + 1)
            && text.find('@', end + 1) < text.find('?', end))
            return invalid(advice);
    }
    char* message = nullptr;
    const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> options(PQconninfoParse(text.c_str(), &message),
                                                                               PQconninfoFree);
    const std::string reason = message != nullptr ? message : "out of memory";
    PQfreemem(message);
    if (!options) {
        const bool isSensitive = resemblesUrl || mayContainPassword(text)
                                 || strcasestr(text.c_str(), "pass") != nullptr;
        return invalid(isSensitive ? advice : reason.substr(0, reason.find('\n')));
    }
    for (const PQconninfoOption* option = options.get(); option->keyword != nullptr; ++option) {
        const std::string name = option->keyword, value = option->val != nullptr ? option->val : "";
        const bool isFreeText = *option->dispchar == '*' || name == "options" || name.ends_with("application_name");
        if (name == "port" ? value.find_first_not_of("0123456789, ") != kNone
                           : !isFreeText && mayContainPassword(value))
            return invalid("its " + name + " is invalid; " + advice);
    }
    return {};
}

} // namespace tekil

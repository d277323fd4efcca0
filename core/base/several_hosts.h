// Finds out whether libpq, given several hosts, may have taken a standby. Only an open connection shows that, because
// the hosts may come from a service file or the environment. Header only: the engine and the console each link libpq.
#pragma once

#include <libpq-fe.h>

#include <memory>
#include <string_view>

namespace tekil {

inline bool tookAnyOfSeveralHosts(PGconn* connection)
{
    const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> options(PQconninfo(connection), PQconninfoFree);
    bool hasSeveral = false, takesAny = true;
    for (const PQconninfoOption* option = options.get(); option != nullptr && option->keyword != nullptr; ++option) {
        const std::string_view name = option->keyword, value = option->val == nullptr ? "" : option->val;
        if (name == "host" || name == "hostaddr")
            hasSeveral = hasSeveral || value.find(',') != std::string_view::npos;
        else if (name == "target_session_attrs")
            takesAny = value.empty() || value == "any";
    }
    return hasSeveral && takesAny;
}

// Whether a Boolean setting that the server reports by itself is on.
inline bool serverReports(const PGconn* connection, const char* setting)
{
    const char* value = PQparameterStatus(connection, setting);
    return value != nullptr && std::string_view(value) == "on";
}

} // namespace tekil

// Gives each response a Request-Id, and logs error responses with theirs.
#pragma once

#include "core/base/log.h"
#include "core/http/message.h"

namespace tekil::http {

class RequestLog {
public:
    // `request` is the method and the path, or empty if it could not be read. Callable from any thread.
    void identify(Response& response, std::string_view request, logging::Fields fields);

    static bool isError(int status) { return status >= 400 && status != 402; } // a decline is an outcome

private:
    logging::Limit m_limit; // for each status
};

} // namespace tekil::http

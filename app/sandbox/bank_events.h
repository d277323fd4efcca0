// Sends the simulated bank's signed events of the generic protocol. Thread-safe.
#pragma once

#include "core/http/client.h"

namespace tekil::sandbox {

class BankEvents : public std::enable_shared_from_this<BankEvents> {
public:
    // InvalidArgument: the URL.
    static Result<std::shared_ptr<BankEvents>> create(http::Loop& loop, const std::string& url, std::string secret);

    BankEvents(http::Loop& loop, std::unique_ptr<http::Client> client, std::string path, std::string secret);

    void send(const std::string& body, int attempt = 1); // tries again after a failure, with growing pauses

private:
    http::Loop& m_loop;
    std::unique_ptr<http::Client> m_client;
    std::string m_path, m_secret;
};

} // namespace tekil::sandbox

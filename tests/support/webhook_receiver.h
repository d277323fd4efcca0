// A merchant's webhook endpoint on loopback, which records what it receives.
#pragma once

#include "core/base/json.h"
#include "tests/support/engine_lab.h"

#include <list>
#include <mutex>

namespace tekil::test {

struct ReceivedWebhook {
    std::string requestLine, id, timestamp, signature, body;
    std::string type, operationId;
    int status = 0; // of the response
};

class WebhookReceiver {
public:
    static constexpr int kNoResponse = 0;

    std::string url(const std::string& host = "127.0.0.1") const;
    int connections() const { return m_server.connections(); }
    void respondWith(int status, std::string moreHeaders = {});
    std::vector<ReceivedWebhook> received() const;
    std::size_t count() const;

private:
    void serve(RawClient& peer);

    mutable std::mutex m_mutex;
    int m_status = 200;
    std::string m_moreHeaders;
    std::vector<ReceivedWebhook> m_received;
    std::list<RawClient> m_waiting;
    RawServer m_server{[this](RawClient& peer) { serve(peer); }};
};

} // namespace tekil::test

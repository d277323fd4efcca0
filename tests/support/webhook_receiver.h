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

    std::string url(const std::string& host = "127.0.0.1") const
    {
        return "http://" + host + ":" + std::to_string(m_server.port()) + "/";
    }
    int connections() const { return m_server.connections(); }
    void respondWith(int status, std::string moreHeaders = {})
    {
        const std::lock_guard lock(m_mutex);
        m_status = status;
        m_moreHeaders = std::move(moreHeaders);
    }
    std::vector<ReceivedWebhook> received() const
    {
        const std::lock_guard lock(m_mutex);
        return m_received;
    }
    std::size_t count() const { return received().size(); }

private:
    void serve(RawClient& peer)
    {
        const std::string request = peer.message();
        const auto json = parseJson(request.empty() ? "" : bodyOf(request));
        if (!json)
            return;
        const Reply head{.body = {}, .head = request.substr(0, request.find("\r\n\r\n") + 2)};
        const std::lock_guard lock(m_mutex);
        m_received.push_back({.requestLine = request.substr(0, request.find('\r')),
                              .id = head.header("webhook-id"),
                              .timestamp = head.header("webhook-timestamp"),
                              .signature = head.header("webhook-signature"),
                              .body = bodyOf(request),
                              .type = json->find("type")->text,
                              .operationId = json->at("data").at("operationId").text,
                              .status = m_status});
        if (m_status == kNoResponse)
            m_waiting.push_back(std::move(peer));
        else
            peer.send("HTTP/1.1 " + std::to_string(m_status) + " X\r\n" + m_moreHeaders
                      + "Connection: close\r\nContent-Length: 0\r\n\r\n");
    }

    mutable std::mutex m_mutex;
    int m_status = 200;
    std::string m_moreHeaders;
    std::vector<ReceivedWebhook> m_received;
    std::list<RawClient> m_waiting;
    RawServer m_server{[this](RawClient& peer) { serve(peer); }};
};

} // namespace tekil::test

#include "tests/support/webhook_receiver.h"

namespace tekil::test {

std::string WebhookReceiver::url(const std::string& host) const
{
    return "http://" + host + ":" + std::to_string(m_server.port()) + "/";
}

void WebhookReceiver::respondWith(int status, std::string moreHeaders)
{
    const std::lock_guard lock(m_mutex);
    m_status = status;
    m_moreHeaders = std::move(moreHeaders);
}

std::vector<ReceivedWebhook> WebhookReceiver::received() const
{
    const std::lock_guard lock(m_mutex);
    return m_received;
}

std::size_t WebhookReceiver::count() const
{
    return received().size();
}

void WebhookReceiver::serve(RawClient& peer)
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

} // namespace tekil::test

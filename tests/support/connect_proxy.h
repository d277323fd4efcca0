// A CONNECT proxy on loopback that forwards nothing: it plays the server at the other end of each tunnel itself.
#pragma once

#include "tests/support/raw_http.h"

#include <QByteArray>

#include <mutex>

namespace tekil::test {

class ConnectProxy {
public:
    std::atomic<int> status = 200; // of CONNECT
    std::atomic<bool> responds = true; // inside the tunnel

    std::string url(const std::string& login = {}) const
    {
        return "http://" + login + (login.empty() ? "" : "@") + "127.0.0.1:" + std::to_string(m_server.port());
    }
    // Each CONNECT, followed by the request in its tunnel.
    QByteArray transcript() const
    {
        const std::lock_guard lock(m_mutex);
        return QByteArray::fromStdString(m_transcript);
    }

private:
    void serve(RawClient& peer)
    {
        const std::lock_guard lock(m_mutex);
        const int given = status;
        m_transcript += peer.message(std::chrono::seconds(30));
        peer.send("HTTP/1.1 " + std::to_string(given) + " X\r\n\r\n");
        if (given != 200)
            return;
        m_transcript += peer.message(std::chrono::seconds(30));
        if (responds)
            peer.send("HTTP/1.1 204 X\r\nConnection: close\r\n\r\n");
    }

    mutable std::mutex m_mutex;
    std::string m_transcript;
    RawServer m_server{[this](RawClient& peer) { serve(peer); }};
};

} // namespace tekil::test

// A chat webhook and a mail server on loopback, which record what they receive.
#pragma once

#include "core/base/json.h"
#include "tests/support/raw_http.h"
#include "tests/support/tls_client.h"

#include <csignal>
#include <mutex>

namespace tekil::test {

class ChatServer {
public:
    std::string port() const { return std::to_string(m_server.port()); }
    void respondWith(int status) { m_status = status; }
    // Each is the path, a space and the text.
    std::vector<std::string> accepted() const
    {
        const std::lock_guard lock(m_mutex);
        return m_accepted;
    }

private:
    void serve(RawClient& peer)
    {
        const std::string request = peer.message();
        const auto json = parseJson(bodyOf(request));
        const std::lock_guard lock(m_mutex);
        if (json && m_status == 200)
            m_accepted.push_back(request.substr(5, request.find("HTTP/") - 5) + json->at("text").text);
        peer.send("HTTP/1.1 " + std::to_string(m_status) + " X\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
    }

    mutable std::mutex m_mutex;
    std::atomic<int> m_status = 200;
    std::vector<std::string> m_accepted;
    RawServer m_server{[this](RawClient& peer) { serve(peer); }};
};

// Serves one connection.
class MailServer {
public:
    enum class Tls : std::uint8_t { None, StartTls, Implicit };

    // `files` names the certificate and its key, without .crt and .key. A line that starts with `refused` gets
    // `refusal`.
    explicit MailServer(Tls tls, std::string files = {}, std::string refused = "-", std::string refusal = {})
        : m_tls(tls), m_files(std::move(files)), m_refused(std::move(refused)), m_refusal(std::move(refusal))
    {
        std::signal(SIGPIPE, SIG_IGN);
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        address.sin_port = htons(m_port);
        const int yes = 1;
        setsockopt(m_listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
        TEKIL_CHECK(bind(m_listener, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0
                    && listen(m_listener, 1) == 0);
        m_thread = std::thread([this] { serve(); });
    }
    ~MailServer()
    {
        transcript();
        close(m_listener);
    }
    MailServer(const MailServer&) = delete;
    MailServer& operator=(const MailServer&) = delete;

    std::string port() const { return std::to_string(m_port); }
    // Stops the server. The client's lines, with "(TLS)" where the handshake succeeded.
    const std::string& transcript()
    {
        shutdown(m_listener, SHUT_RDWR);
        if (m_thread.joinable())
            m_thread.join();
        return m_transcript;
    }

private:
    void say(const std::string& line)
    {
        BIO_write(m_stream, (line + "\r\n").c_str(), static_cast<int>(line.size()) + 2);
    }
    std::optional<std::string> readLine()
    {
        std::string line;
        for (char c = 0; !line.ends_with("\r\n"); line += c)
            if (BIO_read(m_stream, &c, 1) != 1)
                return std::nullopt;
        line.resize(line.size() - 2);
        m_transcript += line + '\n';
        return line;
    }
    void startTls()
    {
        SSL_CTX* context = SSL_CTX_new(TLS_server_method());
        SSL_CTX_use_certificate_file(context, (m_files + ".crt").c_str(), SSL_FILETYPE_PEM);
        SSL_CTX_use_PrivateKey_file(context, (m_files + ".key").c_str(), SSL_FILETYPE_PEM);
        m_stream = BIO_push(BIO_new_ssl(context, 0), m_stream);
        SSL_CTX_free(context);
        if (BIO_do_handshake(m_stream) == 1)
            m_transcript += "(TLS)\n";
    }
    void respond(const std::string& line)
    {
        if (line.starts_with(m_refused)) {
            say(m_refusal);
        } else if (line.starts_with("EHLO")) {
            say(m_tls == Tls::StartTls ? "250-test\r\n250-STARTTLS\r\n250 AUTH PLAIN" : "250-test\r\n250 AUTH PLAIN");
        } else if (line == "STARTTLS") {
            say(m_tls == Tls::StartTls ? "220 ready" : "502 no");
            if (m_tls == Tls::StartTls)
                startTls();
        } else if (line == "AUTH PLAIN") {
            say("334 ");
            readLine();
            say("235 ok");
        } else if (line == "DATA") {
            say("354 go on");
            while (readLine().value_or(".") != ".") {}
            say("250 queued");
        } else {
            say(line == "QUIT" ? "221 bye" : "250 ok");
        }
    }
    void serve()
    {
        const int peer = accept(m_listener, nullptr, nullptr);
        if (peer < 0)
            return;
        m_stream = BIO_new_socket(peer, BIO_CLOSE);
        if (m_tls == Tls::Implicit)
            startTls();
        say("220 test");
        while (const auto line = readLine())
            respond(*line);
        BIO_free_all(m_stream);
    }

    const Tls m_tls;
    const std::string m_files, m_refused, m_refusal;
    const std::uint16_t m_port = freePort();
    const int m_listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    BIO* m_stream = nullptr;
    std::string m_transcript;
    std::thread m_thread;
};

} // namespace tekil::test

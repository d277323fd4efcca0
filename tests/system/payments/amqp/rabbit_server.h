// One RabbitMQ server for the whole test program, on free loopback ports, with a TLS listener for 127.0.0.1.
#pragma once

#include "tests/support/engine_lab.h"
#include "tests/support/paths.h"

#include <QTemporaryDir>

namespace tekil::test {

class RabbitServer {
public:
    // Starts it at the first call. Aborts if it does not start.
    static RabbitServer& instance();

    void start(); // again, with its data, after its process was killed
    void reset(); // for the next test: running, and without Tekil's queues
    Process& process() { return *m_server; }
    bool control(const Texts& arguments) const; // rabbitmqctl

    std::uint16_t port() const { return m_port; }
    std::uint16_t tlsPort() const { return m_tlsPort; }
    std::string url() const { return urlAt(m_port); }
    static std::string urlAt(std::uint16_t port) { return "amqp://guest:guest@127.0.0.1:" + std::to_string(port); }
    std::string caFile() const { return file("ca.pem"); }
    std::string otherCaFile() const { return file("other-ca.pem"); }

private:
    RabbitServer();
    std::string file(const std::string& name) const { return m_directory.path().toStdString() + "/" + name; }
    void makeCertificate(const std::string& name, const Texts& arguments) const;
    ProcessOptions processOptions() const;

    QTemporaryDir m_directory{QString::fromStdString(scratchDirectory() + "/tekil-rabbit-XXXXXX")};
    const std::uint16_t m_port = freePort(), m_tlsPort = freePort();
    const std::string m_epmdPort = std::to_string(freePort()), m_nodePort = std::to_string(freePort()),
                      m_controlPort = std::to_string(freePort());
    std::unique_ptr<Process> m_epmd, m_server;
};

} // namespace tekil::test
